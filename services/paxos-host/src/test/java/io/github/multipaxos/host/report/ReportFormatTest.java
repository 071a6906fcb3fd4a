package io.github.multipaxos.host.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.report.Report.State;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ReportFormatTest {

  private static final ClusterId SHOP = new ClusterId("shop");

  /** Format 1, which every later release must read. */
  private static final String SAMPLE =
      """
      01010000010000000800066f72646572730001000000e000046d61696e030100020000000400000001000000
      0400000002000000000000000500010000005f000473686f7000000001000000000000004d00000000000000
      0200010000000000000058000000000000000300000002000000000000000900020000000400000001000000
      040000000200010000000c000000020000000000000063010000000100000041010000000000000000000000
      0200000000000000000000000000000000000000000002000000010000000000000000000000000000020000
      00000000000000000000010000000c000000000000000600002712
      """;

  /** What follows the grants of an entry, since hosts tell of stuck foundings and of rivals. */
  private static final String EXTENSION = "0100010000000c000000000000000700000003";

  private static Report report(String group) {
    return report(group, false, Optional.empty());
  }

  private static Report report(String group, boolean isStuck, Optional<Report.Rival> rival) {
    NodeId one = NodeId.of(1);
    NodeId two = NodeId.of(2);
    StoredReplica replica =
        new StoredReplica(
            new Identity(
                SHOP, one, 77, Boots.latest(2, 88), new LogPosition(new Ballot(3, two), 9)),
            new TreeSet<>(List.of(one, two)),
            new TreeMap<>(Map.of(two, new KnownPeer(two, 99, 0, 0, LogPosition.NONE))),
            true,
            false,
            false);
    Entry entry =
        new Entry(
            State.DATA,
            true,
            List.of(1, 2),
            5,
            Optional.of(replica),
            Optional.of(ClusterConfiguration.first(List.of(one, two))),
            Map.of(6L, NodeId.of(10_002)),
            isStuck,
            rival);
    return new Report(
        true, false, new TreeSet<>(List.of(group)), new TreeMap<>(Map.of("main", entry)));
  }

  @Test
  void readsAndWritesTheSample() throws IOException {
    byte[] sample = HexFormat.of().parseHex(SAMPLE.replace("\n", ""));

    assertThat(HexFormat.of().formatHex(ReportFormat.encode(report("orders"))))
        .isEqualTo(SAMPLE.replace("\n", ""));
    assertThat(ReportFormat.decode(sample, SHOP)).isEqualTo(report("orders"));
    assertThat(ReportFormat.decode(Arrays.copyOf(sample, sample.length + 9), SHOP))
        .isEqualTo(report("orders"));
  }

  @Test
  void addsItsLaterFieldsWhereEarlierReleasesIgnoreThem() throws IOException {
    Report report = report("orders", true, Optional.of(new Report.Rival(7, 3)));
    String sample = SAMPLE.replace("\n", "").replace("000000e0", "000000f3") + EXTENSION;

    assertThat(HexFormat.of().formatHex(ReportFormat.encode(report))).isEqualTo(sample);
    assertThat(ReportFormat.decode(HexFormat.of().parseHex(sample), SHOP)).isEqualTo(report);
  }

  @Test
  void refusesANameThatWouldLeaveTheDirectory() throws IOException {
    byte[] bytes = ReportFormat.encode(report("../orders"));

    assertThatThrownBy(() -> ReportFormat.decode(bytes, SHOP)).isInstanceOf(IOException.class);
  }

  @Test
  void throwsNothingButAnIoExceptionForDamagedBytes() throws IOException {
    byte[] whole = ReportFormat.encode(report("orders"));
    SplittableRandom random = new SplittableRandom(1);
    int refused = 0;
    for (int attempt = 0; attempt < 5000; attempt++) {
      byte[] bytes =
          Arrays.copyOf(whole, whole.length - random.nextInt(8) / 7 * random.nextInt(99));
      for (int flips = 1 + random.nextInt(3); flips > 0; flips--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      try {
        ReportFormat.decode(bytes, SHOP);
      } catch (IOException e) {
        refused++;
      }
    }
    assertThat(refused).isBetween(1000, 4900);
  }
}
