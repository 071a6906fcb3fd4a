package io.github.multipaxos.node.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.NodeId;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests the format of an echo, and the round trip that two echoes give (rule K4). */
class EchoTest {

  private static final NodeId SENDER = NodeId.of(2);
  private static final long WINDOW = 5_000;
  private static final MemberDelay DELAY =
      new MemberDelay(4, 5, OptionalLong.of(6), true, Lag.RESTORING);
  private static final Echo ECHO = new Echo(1, 2, OptionalLong.of(-3), DELAY);

  /** A sample of format 1, which never changes. */
  private static final String WITHOUT_LAG =
      "0107"
          + "0000000000000001"
          + "0000000000000002"
          + "fffffffffffffffd"
          + "0000000000000004"
          + "0000000000000005"
          + "0000000000000006";

  private static final String SAMPLE = WITHOUT_LAG + "03";

  private static Bytes carrying(String hex) {
    return Bytes.wrap(HexFormat.of().parseHex(hex));
  }

  private static Bytes bodyOf(Echo echo) {
    return Extension.in(echo.toMessage(SENDER, 7)).orElseThrow().body();
  }

  @Test
  void writesAndReadsItsSample() {
    assertThat(bodyOf(ECHO)).isEqualTo(carrying(SAMPLE));
    assertThat(Echo.of(carrying(SAMPLE))).contains(ECHO);
    assertThat(Echo.of(carrying(SAMPLE + "ff"))).contains(ECHO);
  }

  /** A custom transport sends the envelope, so its form never changes either. */
  @Test
  void isAnExtension() {
    byte[] body = HexFormat.of().parseHex(SAMPLE);
    CommandList command = CommandList.numbered(new CommandId(SENDER, 2, 1), List.of(body));
    Relayed envelope = new Relayed(SENDER, 7, SENDER, 0, new Forward(Ballot.NONE, command));

    assertThat(ECHO.toMessage(SENDER, 7)).isEqualTo(envelope);
    assertThat(Extension.in(envelope)).contains(new Extension(SENDER, 7, 1, Bytes.wrap(body)));
  }

  @Test
  void theLagOfALaterReleaseIsUnknown() {
    MemberDelay unknown = new MemberDelay(4, 5, OptionalLong.of(6), true, Lag.UNKNOWN);

    assertThat(Echo.of(carrying(WITHOUT_LAG + "ff")).map(Echo::delay)).contains(unknown);
  }

  @Test
  void theProgressFollowsTheLagAndIsIgnoredIfItIsImpossible() {
    Echo echo =
        new Echo(1, 2, OptionalLong.of(-3), DELAY, Optional.of(new Progress(7, 8, true, 9, 0, 0)));

    String slot = "0000000000000009";
    assertThat(Echo.of(carrying(SAMPLE + "0000000000000007000000000000000801" + slot)))
        .contains(echo);
    assertThat(Echo.of(bodyOf(echo))).contains(echo);
    assertThat(Echo.of(carrying(SAMPLE + "ffffffffffffffff000000000000000801" + slot)))
        .contains(ECHO);
  }

  @Test
  void thePossibleRateFollowsTheProgressAndIsUnknownIfItIsImpossible() {
    String progress = SAMPLE + "0000000000000007" + "0000000000000008" + "01" + "0000000000000009";
    Echo echo =
        new Echo(
            1, 2, OptionalLong.of(-3), DELAY, Optional.of(new Progress(7, 8, true, 9, 2.5, 0)));

    assertThat(bodyOf(echo)).isEqualTo(carrying(progress + "4004000000000000" + "00000000"));
    assertThat(Echo.of(carrying(progress + "4004000000000000"))).contains(echo);
    for (String impossible : List.of("7ff8000000000000", "7ff0000000000000", "c004000000000000")) {
      assertThat(Echo.of(carrying(progress + impossible)).flatMap(Echo::progress))
          .contains(new Progress(7, 8, true, 9, 0, 0));
    }
  }

  @Test
  void theReleaseFollowsTheRateAlsoIfThatIsUnknown() {
    String progress = SAMPLE + "0000000000000007" + "0000000000000008" + "01" + "0000000000000009";
    Echo echo =
        new Echo(1, 2, OptionalLong.of(-3), DELAY, Optional.of(new Progress(7, 8, true, 9, 0, 5)));

    assertThat(bodyOf(echo)).isEqualTo(carrying(progress + "0000000000000000" + "00000005"));
    assertThat(Echo.of(bodyOf(echo))).contains(echo);
  }

  @Test
  void theCodesOfTheLagsNeverChange() {
    assertThat(Lag.values())
        .startsWith(
            Lag.UNKNOWN,
            Lag.SILENT,
            Lag.NONE,
            Lag.RESTORING,
            Lag.REPLAYING,
            Lag.FETCHING_LOG,
            Lag.FETCHING_SNAPSHOT,
            Lag.CANNOT_STORE_SNAPSHOT,
            Lag.CANNOT_STORE_LOG,
            Lag.NO_LEADER);
  }

  @Test
  void keepsWhatIsUnknownUnknown() {
    Echo first =
        new Echo(
            1,
            0,
            OptionalLong.empty(),
            new MemberDelay(0, 0, OptionalLong.empty(), false, Lag.NONE));

    assertThat(Echo.of(bodyOf(first))).contains(first);
  }

  @Test
  void ignoresWhatItCannotRead() {
    assertThat(Echo.of(carrying("02" + SAMPLE.substring(2)))).isEmpty();
    assertThat(Echo.of(carrying(WITHOUT_LAG))).isEmpty();
    assertThat(Echo.of(carrying(SAMPLE.replace("0000000000000005", "ffffffffffffffff")))).isEmpty();
    assertThat(Echo.of(carrying(SAMPLE.replace("0000000000000006", "7fffffffffffffff")))).isEmpty();
  }

  @Test
  void theDifferenceOfTheClocksCancelsOut() {
    long ahead = Long.MAX_VALUE / 3;
    Echo first = new Echo(ahead, 2, OptionalLong.of(ahead + 30), DELAY);
    LinkDelay link = new LinkDelay(7, first, WINDOW, 10);
    link.onEcho(first, 2, 10);
    link.onEcho(new Echo(ahead + 1000, 2, OptionalLong.of(ahead + 30), DELAY), 2, 1050);

    assertThat(link.roundTrip(1050)).hasValue(30 + (10 + 50) / 2);
    assertThat(link.roundTrip(WINDOW + 10)).hasValue(30 + 50);
    assertThat(link.roundTrip(WINDOW + 1050)).isEmpty();
  }

  @Test
  void anEchoOfAnEarlierBootGivesNoRoundTrip() {
    LinkDelay link = new LinkDelay(7, ECHO, WINDOW, 10);
    link.onEcho(ECHO, ECHO.peerBootId() + 1, 10);

    assertThat(link.roundTrip(10)).isEmpty();
  }
}
