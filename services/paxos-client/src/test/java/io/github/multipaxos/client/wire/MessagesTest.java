package io.github.multipaxos.client.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MessagesTest {

  private static RejectedException late() {
    return new RejectedException(ErrorCodes.DEADLINE, "m", Duration.ofMillis(7));
  }

  static Stream<RuntimeException> failures() {
    var unknown = new OutcomeUnknownException(ErrorCodes.STOPPED, "m");
    return Stream.of(
        late(),
        late().withCode("OWN"),
        unknown,
        new OutcomeUnknownException("OWN", "m"),
        RefusedException.denied("m"),
        RefusedException.invalid("m"),
        RefusedException.causedBy(RefusedException.invalid("m").withCode("OWN")));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aFailureArrivesWithItsCode(RuntimeException sent) {
    assertThat(Messages.exception(Messages.failure(sent)))
        .hasSameClassAs(sent)
        .usingRecursiveComparison()
        .isEqualTo(sent);
  }

  /** Earlier clients skip the field, and earlier servers send the bytes without it. */
  @Test
  void aCodeOnlyAddsAField() throws Exception {
    String plain = "08011208444541444c494e451a016d2007";

    assertThat(hex(late())).isEqualTo(plain);
    assertThat(hex(late().withCode(ErrorCodes.QUERY_NOT_REPEATED)))
        .isEqualTo(
            plain
                + "2a12"
                + HexFormat.of().formatHex("QUERY_NOT_REPEATED".getBytes(StandardCharsets.UTF_8)));
    assertThat(codeOf(Wire.Failure.parseFrom(HexFormat.of().parseHex(plain)).toBuilder()))
        .isEqualTo("DEADLINE");
  }

  @Test
  void anUnknownReasonIsTheCodeAndAMalformedCodeIsIgnored() {
    assertThat(codeOf(Messages.failure(late()).toBuilder().setReason("LATER"))).isEqualTo("LATER");
    assertThat(codeOf(Messages.failure(late()).toBuilder().setCode("a\nb"))).isEqualTo("DEADLINE");
    assertThat(codeOf(Wire.Failure.newBuilder())).isEqualTo("DEADLINE");
  }

  private static String hex(Throwable failure) {
    return HexFormat.of().formatHex(Messages.failure(failure).toByteArray());
  }

  private static String codeOf(Wire.Failure.Builder failure) {
    return ((PaxosException) Messages.exception(failure.build())).code();
  }

  /** Released servers without codes send these words, so they must not change here. */
  @Test
  void theLimitOnWatchesOfAServerWithoutCodesGetsItsCode() {
    Wire.Failure.Builder old =
        Wire.Failure.newBuilder()
            .setKind(Wire.Failure.Kind.INVALID)
            .setMessage(
                "cancel some, watch a shorter prefix in place of many, or raise maxWatches");

    assertThat(((PaxosException) Messages.exception(old.build())).code())
        .isEqualTo(ErrorCodes.TOO_MANY_WATCHES);
    assertThat(((PaxosException) Messages.exception(old.setCode("OWN").build())).code())
        .isEqualTo("OWN");
  }
}
