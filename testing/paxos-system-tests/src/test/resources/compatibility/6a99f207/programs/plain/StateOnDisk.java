import io.github.multipaxos.*;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.*;
import java.nio.file.*;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Restarts a node whose counter is in a file: with the file, and without it. Arguments: an empty
 * directory, and members, of which it runs the first.
 */
public class StateOnDisk {
  public static void main(String[] args) throws Exception {
    Path file = Path.of(args[0], "counter");
    try (PaxosNode<Long, Long> node = start(args, new Store(file))) {
      node.propose(1L).join();
      node.propose(2L).join();
      node.snapshot().join();
      Check.equal("the sum", 7L, node.propose(4L).join());
    }

    Store kept = new Store(file);
    try (PaxosNode<Long, Long> node = start(args, kept)) {
      Check.equal("the sum", 15L, node.propose(8L).join());
    }
    Check.equal("the commands for a store with a mark", 1, kept.commands);

    Files.delete(file);
    Store lost = new Store(file);
    try (PaxosNode<Long, Long> node = start(args, lost)) {
      Check.equal("the sum", 31L, node.propose(16L).join());
    }
    Check.equal("the commands since the snapshot", 3, lost.commands);
  }

  private static PaxosNode<Long, Long> start(String[] args, Store store) throws IOException {
    return PaxosNode.builder(store, Codec.longs())
        .diskState(store)
        .self(1)
        .members(args[1].split(",")[0])
        .config(PaxosConfig.builder().operationTimeout(Duration.ofMinutes(1)).build())
        .log(FileLog.in(Path.of(args[0], "node")))
        .transport(NettyTransport.create())
        .start();
  }

  /** The file has the total and the mark. It is replaced and never changed, so it can be linked. */
  private static final class Store implements StateMachine<Long, Long>, DiskState {
    private final Path file;
    private long total;
    private int commands;

    Store(Path file) {
      this.file = file;
    }

    @Override
    public Long apply(Long amount, Moment at) {
      commands++;
      return total += amount;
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
      return Optional.of(Base64.getDecoder().decode(lines.get(1)));
    }

    @Override
    public void endSlot(long slot, byte[] mark) throws IOException {
      Path next = file.resolveSibling("next");
      Files.write(next, List.of("" + total, Base64.getEncoder().encodeToString(mark)));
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
      open();
    }
  }
}
