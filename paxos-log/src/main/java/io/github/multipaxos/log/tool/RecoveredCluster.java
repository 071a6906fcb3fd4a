package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.engine.OpenLog;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the history of a cluster that has lost its quorum to the log of a new cluster. The
 * directories of the old cluster are only read.
 *
 * @param history the history merged from the surviving members
 * @param progress receives periodic progress lines
 */
record RecoveredCluster(SurvivingHistory history, Consumer<String> progress)
    implements NewCluster.HistorySource {

  /**
   * Checks that nothing will be written into a directory of the old cluster.
   *
   * @throws IOException if {@code target} is inside a surviving member's data directory
   */
  void requireOutside(Path target) throws IOException {
    for (Survivor survivor : history.survivors()) {
      if (target.startsWith(survivor.directory().toAbsolutePath().normalize())) {
        throw new IOException(
            target
                + " is inside "
                + survivor.directory()
                + ", which must stay as it is; name a directory beside it");
      }
    }
  }

  @Override
  public NewCluster.HistoryEnd writeTo(OpenLog log) throws IOException {
    copySnapshot(log.snapshots());
    copyRecords(log);
    List<LogRecord> records = new ArrayList<>();
    if (history.base().state().isSnapshotAhead()) {
      records.add(new LogRecord.Installed(history.base().snapshotSlot()));
    }
    history.adopted().forEach((slot, decree) -> records.add(new LogRecord.Learnt(slot, decree)));
    log.append(records, () -> {});
    return new NewCluster.HistoryEnd(history.throughSlot(), history.members(), history.nextEpoch());
  }

  private void copySnapshot(SnapshotStore store) throws IOException {
    long slot = history.base().snapshotSlot();
    if (slot == 0) {
      return;
    }
    try (InputStream from = history.base().openSnapshot();
        SnapshotStore.Draft to = store.begin(slot)) {
      Progress copied = new Progress("copied", history.base().snapshotBytes(), progress);
      from.transferTo(copied.count(to.stream()));
      to.finish();
    }
  }

  private void copyRecords(OpenLog log) throws IOException {
    history
        .base()
        .inspect()
        .walk(
            new LogVisitor() {
              @Override
              public void record(LogFrame frame, long offset, LogRecord record) {
                log.append(List.of(record), () -> {});
              }
            });
  }
}
