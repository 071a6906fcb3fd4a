package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.logging.Progress;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.node.guard.RecordedKind;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Writes the history of a cluster that is recovered or migrated to the log of a new cluster. The
 * directories of the old cluster are only read.
 *
 * @param history the history merged from the surviving members
 * @param progress receives periodic progress lines
 */
public record RecoveredCluster(SurvivingHistory history, Consumer<String> progress)
    implements NewCluster.HistorySource {

  /**
   * Checks that nothing will be written into a directory of the old cluster.
   *
   * @throws IOException if {@code target} is inside a surviving member's data directory
   */
  public static void requireOutside(Path target, List<Path> survivors) throws IOException {
    for (Path survivor : survivors) {
      Path source = survivor.toRealPath();
      for (Path written : List.of(target, StagedDirectory.pathFor(target))) {
        if (withoutLinks(written).startsWith(source)) {
          throw new IOException(
              written
                  + " is inside "
                  + survivor
                  + ", which must stay as it is; name a directory beside it");
        }
      }
    }
  }

  /** Resolves the symbolic links in the part of an absolute path that exists. */
  private static Path withoutLinks(Path path) throws IOException {
    Path parent = path.getParent();
    return parent == null || Files.exists(path)
        ? path.toRealPath()
        : withoutLinks(parent).resolve(path.getFileName());
  }

  @Override
  public NewCluster.HistoryEnd writeTo(OpenLog log) throws IOException {
    copyTo(log.snapshots(), record -> log.append(List.of(record), () -> {}));
    // A history without a snapshot says nothing else about the kind of its state machine (rule
    // N15).
    history.base().fact(RecordedKind.FACT).ifPresent(it -> log.facts().put(RecordedKind.FACT, it));
    long last = history.throughSlot();
    // A stop sign right after the snapshot of an earlier jump would pass for that of a restore,
    // which needs no further jump (rule L20).
    if (last > 0 && last == snapshotSource().snapshotSlot()) {
      log.append(List.of(new LogRecord.Learnt(++last, Decree.Noop.INSTANCE)), () -> {});
    }
    return new NewCluster.HistoryEnd(last, history.members(), history.nextEpoch());
  }

  /** Stores the snapshot of the history, and passes the records after it to {@code log}. */
  void copyTo(SnapshotStore snapshots, Consumer<LogRecord> log) throws IOException {
    copySnapshot(snapshots, log);
    copyRecords(log);
    history.adopted().forEach((slot, it) -> log.accept(new LogRecord.Learnt(slot, it)));
  }

  /**
   * Returns the survivor with the newest snapshot. That of the longest log may be older than a
   * skipped command, which only snapshots record (rule L18).
   */
  private Survivor snapshotSource() {
    return history.survivors().stream()
        .reduce(history.base(), (best, it) -> it.snapshotSlot() > best.snapshotSlot() ? it : best);
  }

  private void copySnapshot(SnapshotStore snapshots, Consumer<LogRecord> log) throws IOException {
    Survivor source = snapshotSource();
    long slot = source.snapshotSlot();
    if (slot == 0) {
      return;
    }
    try (SnapshotStore.Draft to = snapshots.begin(slot)) {
      Progress copied = Progress.ofBytes("copied", source.snapshotBytes(), progress);
      OutputStream out = new BufferedOutputStream(copied.count(to.stream()));
      source.copySnapshot(out);
      out.flush();
      to.finish();
    }
    log.accept(new LogRecord.Installed(slot));
  }

  /**
   * Copies the records of the slots between the snapshot and the end of the gapless chosen prefix.
   * Records of later slots stay behind: the new cluster may use those slots for other decrees.
   */
  private void copyRecords(Consumer<LogRecord> log) throws IOException {
    Survivor base = history.base();
    long chosen = base.state().chosenThrough();
    long covered = snapshotSource().snapshotSlot();
    LongPredicate isKept = slot -> slot > covered && slot <= chosen;
    LogVisitor copy =
        new LogVisitor() {
          @Override
          public void record(LogFrame frame, long offset, LogRecord record) {
            if (record instanceof LogRecord.Voted voted && isKept.test(voted.slot())
                || record instanceof LogRecord.Learnt learnt && isKept.test(learnt.slot())
                || record instanceof LogRecord.ChosenThrough mark && isKept.test(mark.slot())) {
              log.accept(record);
            }
          }
        };
    base.readAgain(new TeeVisitor(copy, ReadProgress.of(base.directory(), "copied", progress)));
  }
}
