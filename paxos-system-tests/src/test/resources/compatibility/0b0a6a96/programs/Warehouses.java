import io.github.multipaxos.*;
import io.github.multipaxos.coordination.*;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.text.Settings;
import java.io.*;
import java.nio.file.Path;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Runs hosts with two stocks and the lock service. Two found the cluster, a third joins, and one
 * restarts. Arguments: an empty directory, and three members.
 */
public class Warehouses implements AutoCloseable {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final PaxosHost host;
  private final PaxosNode<Long, Long> main;
  private final PaxosNode<Long, Long> north;
  private final Coordination locks;

  public static void main(String[] args) throws Exception {
    Path data = Path.of(args[0]);
    String founders = args[1].substring(0, args[1].lastIndexOf(','));
    String third = args[1].substring(args[1].lastIndexOf('=') + 1);
    try (var one = new Warehouses(data.resolve("1"), host().self(1).members(founders));
        var two = new Warehouses(data.resolve("2"), host().self(2).members(founders))) {
      one.host.whenReady().join();
      Check.equal("the main stock", 5L, one.main.propose(5L).join());
      Check.equal("the northern stock", 2L, two.north.propose(2L).join());
      try (Permit truck = one.locks.lock("truck").acquire(LONG).join().orElseThrow()) {
        Check.equal(
            "the lock", Optional.empty(), two.locks.lock("truck").acquire(Duration.ZERO).join());
      }

      try (var three = new Warehouses(data.resolve("3"), host().joinsAs(3, third))) {
        Consumer<MembershipEdit> edit = to -> to.add(3, third);
        Set<String> groups = Set.of(PaxosHost.MAIN, "north", "coordination");
        Check.equal("the groups", groups, three.host.groups().keySet());
        Check.equal("the groups to change", groups, one.host.previewMembers(edit).keySet());
        change(one.host, edit);
        Check.equal("the stock on a new host", 3L, three.north.propose(1L).join());
      }
      try (var three = new Warehouses(data.resolve("3"), host().joinsAs(3, third).existing())) {
        Check.equal("the main stock after a restart", 6L, three.main.propose(1L).join());
        Check.equal("the northern stock after a restart", 4L, three.north.propose(1L).join());
        NodeId replica = three.north.status().identity().node();
        Check.equal("the host", three.host.id(), PaxosHost.hostOf(replica));
        Check.equal("the directory", data.resolve("3/groups/north"), three.host.directoryOf("north"));
        three.north.close();
        Check.equal("the closed groups", List.of("north"), three.host.unstartedGroups());
        Check.equal("the host runs", true, three.host.isRunning());
      }
    }
  }

  private static PaxosHost.Builder host() {
    return PaxosHost.builder()
        .cluster("shop")
        .spreadLeaders(false)
        .settings(Settings.of(Map.of("operation-timeout", "1m", "max-reconnect", "50ms")));
  }

  private Warehouses(Path data, PaxosHost.Builder builder) throws IOException {
    host = builder.data(data).start();
    main = stock(host.main());
    north = stock(host.group("north"));
    locks = Coordination.start(host.group("coordination"));
  }

  private static PaxosNode<Long, Long> stock(Consumer<PaxosNode.Builder<?, ?>> group)
      throws IOException {
    PaxosNode.Builder<Long, Long> node = PaxosNode.builder(new Stock(), Codec.longs());
    group.accept(node);
    return node.start();
  }

  /** A group that changes its leader may fail the call, which can be repeated. */
  private static void change(PaxosHost host, Consumer<MembershipEdit> edit)
      throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        host.changeMembers(edit).join();
        return;
      } catch (CompletionException e) {
        Throwable cause = e.getCause();
        if (attempt == 20
            || !(cause instanceof RejectedException || cause instanceof OutcomeUnknownException)) {
          throw e;
        }
        Thread.sleep(100L * attempt);
      }
    }
  }

  @Override
  public void close() {
    locks.close();
    host.close();
  }

  private static final class Stock implements StateMachine<Long, Long> {
    private long items;

    @Override
    public Long apply(Long delivered, Moment at) {
      return items += delivered;
    }

    @Override
    public Snapshot snapshot() {
      long captured = items;
      return out -> new DataOutputStream(out).writeLong(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      items = new DataInputStream(in).readLong();
    }
  }
}
