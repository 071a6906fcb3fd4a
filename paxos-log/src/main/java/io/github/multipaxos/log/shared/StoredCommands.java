package io.github.multipaxos.log.shared;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.log.inspect.LogInspection;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Reads the application's commands from a log that is not open, and changes nothing. */
public final class StoredCommands {

  private StoredCommands() {}

  /**
   * Passes on the commands, chosen or not, from the oldest until {@code isWantingMore} returns
   * false. Damage is skipped.
   *
   * @throws IOException if the directory cannot be read or contains no log
   */
  public static void read(Path directory, Predicate<Bytes> isWantingMore) throws IOException {
    LogInspection.of(new ReadOnlyDirectory(directory), false)
        .walk(
            new LogVisitor() {
              private boolean wantsMore = true;

              @Override
              public void record(LogFrame frame, long offset, LogRecord record) {
                if (record instanceof LogRecord.Voted voted) {
                  pass(voted.vote().decree());
                } else if (record instanceof LogRecord.Learnt learnt) {
                  pass(learnt.decree());
                }
              }

              private void pass(Decree decree) {
                if (decree instanceof Decree.CommandBatch batch) {
                  for (Command command : batch.commands()) {
                    if (wantsMore && command.id().boot() >= 0) { // else it is the library's own
                      wantsMore = isWantingMore.test(command.payload());
                    }
                  }
                }
              }

              @Override
              public boolean wantsMore() {
                return wantsMore;
              }
            });
  }
}
