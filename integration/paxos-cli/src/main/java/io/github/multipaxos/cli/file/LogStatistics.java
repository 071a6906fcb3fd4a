package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.inspect.LogFinding;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.inspect.SnapshotFileInfo;
import io.github.multipaxos.log.tool.TextFormat;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.Epoch;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects statistics about the content of a log. */
final class LogStatistics implements LogVisitor {

  static final int DAMAGED = 1;
  static final int UNREADABLE = 65;

  private final Map<String, Long> records = new TreeMap<>();
  private final Map<LogFinding.Kind, Long> findings = new EnumMap<>(LogFinding.Kind.class);
  private @Nullable Identity identity;
  private @Nullable Epoch epoch;
  private long segments;
  private long fileBytes;
  private long frames;
  private long frameBytes;
  private long tornBytes;
  private long firstSlot = Long.MAX_VALUE;
  private long lastSlot;
  private long chosenThrough;
  private long compactedThrough;
  private String directory = "";
  private Ballot promise = Ballot.NONE;
  private final SnapshotStatistics snapshots = new SnapshotStatistics();

  @Override
  public void identity(Identity found) {
    identity = found;
  }

  @Override
  public void epoch(Epoch found) {
    epoch = found;
  }

  @Override
  public void segment(String file, long bytes) {
    segments++;
    directory = String.valueOf(Path.of(file).getParent());
    fileBytes += bytes;
  }

  @Override
  public void frame(LogFrame frame) {
    frames++;
    frameBytes += frame.bytes();
  }

  @Override
  public void record(LogFrame frame, long offset, LogRecord record) {
    RecordSummary parts = RecordSummary.of(record);
    records.merge(parts.kind(), 1L, Long::sum);
    Long slot = parts.slot();
    if (slot != null && parts.decree() != null) {
      firstSlot = Math.min(firstSlot, slot);
      lastSlot = Math.max(lastSlot, slot);
    }
    Ballot ballot = parts.ballot();
    if (ballot != null && ballot.isAbove(promise)) {
      promise = ballot;
    }
    if (record instanceof ChosenThrough chosen) {
      chosenThrough = Math.max(chosenThrough, chosen.slot());
    } else if (record instanceof LogRecord.Compacted compacted) {
      compactedThrough = Math.max(compactedThrough, compacted.throughSlot());
    }
  }

  @Override
  public void snapshot(SnapshotFileInfo found) {
    snapshots.snapshot(found);
  }

  @Override
  public void finding(LogFinding finding) {
    findings.merge(finding.kind(), 1L, Long::sum);
    if (finding.kind() == LogFinding.Kind.TORN_TAIL) {
      tornBytes += finding.bytes();
    }
  }

  /** Returns the problem to report if no intact snapshot covers the slots that were compacted. */
  Optional<LogFinding> missingSnapshot() {
    if (compactedThrough <= snapshots.newestSlot()) {
      return Optional.empty();
    }
    return Optional.of(
        new LogFinding(
            LogFinding.Kind.DAMAGED,
            Path.of(directory, String.format("snapshot-%019d.bin", compactedThrough)).toString(),
            LogFinding.WHOLE_FILE,
            0,
            "no intact snapshot covers the slots up to "
                + compactedThrough
                + ", which the log no longer contains",
            "restore the snapshot files. If they are lost, start the node while the other members"
                + " are running: it fetches a snapshot from one of them. A cluster of one needs"
                + " 'paxos restore' of a backup",
            false));
  }

  private long count(LogFinding.Kind kind) {
    return findings.getOrDefault(kind, 0L);
  }

  /** Returns the exit code of the process. */
  int exitCode() {
    if (count(LogFinding.Kind.DAMAGED) > 0) {
      return DAMAGED;
    }
    return count(LogFinding.Kind.UNREADABLE) > 0 ? UNREADABLE : 0;
  }

  /** Returns the result of the inspection in one line. */
  String summary() {
    String torn =
        tornBytes == 0
            ? ""
            : "; a torn write of "
                + TextFormat.count(tornBytes, "byte")
                + " at the end is harmless";
    long damaged = count(LogFinding.Kind.DAMAGED);
    long unreadable = count(LogFinding.Kind.UNREADABLE);
    String contents =
        TextFormat.count(segments, "segment")
            + ", "
            + TextFormat.count(frames, "frame")
            + ", "
            + TextFormat.count(records.values().stream().mapToLong(it -> it).sum(), "record")
            + (lastSlot == 0 ? "" : ", " + TextFormat.slots(firstSlot, lastSlot))
            + snapshots.summary();
    if (damaged + unreadable == 0) {
      return "intact: " + contents + torn;
    }
    return (damaged > 0 ? "damaged: " + TextFormat.count(damaged, "place") : "unreadable")
        + (unreadable > 0
            ? (damaged > 0 ? ", and " : ": ")
                + TextFormat.count(unreadable, "place")
                + " that this release cannot read"
            : "")
        + "; read and intact: "
        + contents
        + torn;
  }

  /** Returns all statistics, one per line. */
  String table() {
    StringBuilder lines = new StringBuilder();
    Identity whose = identity;
    line(lines, "cluster", whose == null ? "unknown" : whose.cluster().name());
    line(lines, "node", whose == null ? "unknown" : whose.node().toString());
    line(lines, "initial members", epoch == null ? "unknown" : voters(epoch));
    line(lines, "incarnation", whose == null ? "unknown" : Long.toHexString(whose.incarnation()));
    line(lines, "boot", whose == null || whose.boot() == 0 ? "unknown" : "" + whose.boot());
    line(lines, "boot id", whose == null ? "unknown" : bootId(whose.boots()));
    line(lines, "earlier boots known", "" + (whose == null ? 0 : earlierKnown(whose.boots())));
    line(lines, "segments", segments + ", " + TextFormat.count(fileBytes, "byte"));
    line(lines, "frames", frames + ", " + TextFormat.count(frameBytes, "byte"));
    records.forEach((kind, count) -> line(lines, "records: " + kind, "" + count));
    line(lines, "first slot", lastSlot == 0 ? "none" : "" + firstSlot);
    line(lines, "last slot", lastSlot == 0 ? "none" : "" + lastSlot);
    line(lines, "highest promise", promise.equals(Ballot.NONE) ? "none" : promise.toString());
    line(lines, "chosen through", chosenThrough == 0 ? "none" : "" + chosenThrough);
    line(lines, "snapshots", snapshots.total());
    line(lines, "newest intact snapshot", snapshots.newest());
    line(lines, "snapshot being fetched", snapshots.fetching());
    line(
        lines,
        "torn write at the end",
        tornBytes == 0 ? "none" : TextFormat.count(tornBytes, "byte"));
    line(lines, "damaged places", "" + count(LogFinding.Kind.DAMAGED));
    line(lines, "unreadable places", "" + count(LogFinding.Kind.UNREADABLE));
    return lines.toString();
  }

  /** Returns all statistics for JSON output. */
  Map<String, Object> data() {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("intact", exitCode() == 0);
    Identity whose = identity;
    if (whose != null) {
      data.put("cluster", whose.cluster().name());
      data.put("node", whose.node().value());
      data.put("incarnation", Long.toHexString(whose.incarnation()));
      data.put("boot", whose.boot());
    }
    if (epoch != null) {
      data.put("epoch", epoch.number());
      data.put("voters", epoch.voters().stream().map(NodeId::value).toList());
    }
    data.put("segments", segments);
    data.put("bytes", fileBytes);
    data.put("frames", frames);
    data.put("records", records);
    data.put("firstSlot", lastSlot == 0 ? 0 : firstSlot);
    data.put("lastSlot", lastSlot);
    data.put("promised", promise.toString());
    data.put("chosenSlot", chosenThrough);
    data.put("snapshots", snapshots.data());
    data.put("tornBytes", tornBytes);
    data.put("damagedPlaces", count(LogFinding.Kind.DAMAGED));
    data.put("unreadablePlaces", count(LogFinding.Kind.UNREADABLE));
    return data;
  }

  private static String voters(Epoch epoch) {
    return epoch.voters() + ", epoch " + epoch.number();
  }

  private static String bootId(Boots boots) {
    return boots.bootIds().isEmpty() ? "unknown" : Long.toHexString(boots.bootId());
  }

  private static int earlierKnown(Boots boots) {
    return Math.max(0, boots.bootIds().size() - 1);
  }

  private static void line(StringBuilder lines, String name, String value) {
    lines.append(TextFormat.field(name, value));
  }
}
