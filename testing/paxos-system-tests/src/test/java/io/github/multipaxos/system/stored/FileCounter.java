package io.github.multipaxos.system.stored;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** A sum in a file, with the mark. The file is replaced and never changed, so it can be linked. */
final class FileCounter implements StateMachine<Long, Long>, DiskState {

  private final Path file;
  private long total;

  FileCounter(Path file) {
    this.file = file;
  }

  @Override
  public Long apply(Long amount, Moment at) {
    total += amount;
    return total;
  }

  @Override
  public Snapshot snapshot() {
    return Snapshot.NONE;
  }

  @Override
  public void restore(InputStream in) {}

  @Override
  public Optional<byte[]> open() throws IOException {
    total = 0;
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    List<String> lines = Files.readAllLines(file);
    total = Long.parseLong(lines.get(0));
    return Optional.of(HexFormat.of().parseHex(lines.get(1)));
  }

  @Override
  public void endSlot(long slot, byte[] mark) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    Files.write(next, List.of(Long.toString(total), HexFormat.of().formatHex(mark)));
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void linkInto(Path directory) throws IOException {
    DiskState.linkOrCopy(file, directory.resolve("counter"));
  }

  @Override
  public void restoreFrom(Path directory) throws IOException {
    Files.deleteIfExists(file);
    if (Files.exists(directory.resolve("counter"))) {
      DiskState.linkOrCopy(directory.resolve("counter"), file);
    }
    var _ = open();
  }
}
