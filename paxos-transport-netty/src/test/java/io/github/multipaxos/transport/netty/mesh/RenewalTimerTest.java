package io.github.multipaxos.transport.netty.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.transport.netty.credentials.TestAuthority;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

class RenewalTimerTest {

  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static final Instant START = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  /** Certificates for 90 and 120 days: the last third of the shorter life begins on day 60. */
  private static final TlsSession SESSION =
      new TlsSession(List.of(validFor(120)), List.of(validFor(90)));

  /** Random numbers that are always the lowest, so that a renewal is due as early as possible. */
  private final RenewalTimer timer = new RenewalTimer(() -> 0);

  private static X509Certificate validFor(int days) {
    return AUTHORITY.issue(it -> it.notBefore(START).notAfter(day(days))).getCertificate();
  }

  private static Instant day(double day) {
    return START.plusSeconds((long) (day * Duration.ofDays(1).toSeconds()));
  }

  private void isDueFrom(Instant time) {
    assertThat(timer.isDue(time.minusSeconds(1))).isFalse();
    assertThat(timer.isDue(time)).isTrue();
  }

  @Test
  void renewsInTheMiddleHalfOfTheLastThird() {
    timer.opened(SESSION, false, START);
    isDueFrom(day(67.5));

    RenewalTimer latest = new RenewalTimer(() -> -1);
    latest.opened(SESSION, false, START);
    assertThat(latest.isDue(day(82.4))).isFalse();
    assertThat(latest.isDue(day(82.5))).isTrue();
  }

  @Test
  void countsIntermediateCertificates() {
    List<X509Certificate> chain = List.of(validFor(120), validFor(90));
    timer.opened(new TlsSession(chain, List.of(validFor(120))), false, START);
    isDueFrom(day(67.5));
  }

  @Test
  void usesWhatIsLeftOfTheLastThird() {
    timer.opened(SESSION, false, day(80));
    isDueFrom(day(82.5));
  }

  @Test
  void renewsOnlyOnceWhileTheCertificatesAreTheSame() {
    timer.opened(SESSION, false, START);
    timer.opened(SESSION, true, day(70));
    assertThat(timer.isDue(day(1000))).isFalse();
  }

  @Test
  void renewsAConnectionWithNewCertificatesAgain() {
    timer.opened(SESSION, false, START);
    timer.opened(new TlsSession(List.of(validFor(120)), List.of(validFor(120))), true, day(70));
    isDueFrom(day(90));
  }

  @Test
  void triesAgainAMinuteAfterAFailure() {
    timer.opened(SESSION, false, START);
    timer.failed(day(70));
    isDueFrom(day(70).plus(RenewalTimer.RETRY));
  }

  @Test
  void neverRenewsAConnectionInPlainText() {
    timer.opened(null, false, START);
    assertThat(timer.isDue(day(1000))).isFalse();
  }
}
