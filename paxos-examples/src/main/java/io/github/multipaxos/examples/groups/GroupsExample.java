package io.github.multipaxos.examples.groups;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.examples.local.ScratchDirectory;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs three hosts, each with the stocks of two warehouses and the lock service. The hosts share
 * one process here; in production each runs on its own machine.
 */
public final class GroupsExample implements AutoCloseable {

  private final PaxosHost host;
  private final PaxosNode<Long, Long> north;
  private final PaxosNode<Long, Long> south;
  private final Coordination locks;

  private GroupsExample(int id, Members members, Path data) throws IOException {
    // One id, one port and one directory for all groups.
    host = PaxosHost.builder().cluster("shop").self(id).members(members).data(data).start();
    north = warehouse("north");
    south = warehouse("south");
    locks = Coordination.start(host.group("coordination"));
  }

  private PaxosNode<Long, Long> warehouse(String name) throws IOException {
    PaxosNode.Builder<Long, Long> node = PaxosNode.builder(new Stock(), Codec.longs());
    host.group(name).accept(node); // sets id, members, log, transport and threads
    return node.start();
  }

  /** Runs the example in a temporary directory. */
  public static void main(String[] args) throws IOException {
    run(System.out);
  }

  static void run(PrintStream out) throws IOException {
    try (ScratchDirectory scratch = ScratchDirectory.create("paxos-groups-")) {
      List<GroupsExample> shops = new ArrayList<>();
      try {
        Members members = Loopback.members(3);
        for (int id = 1; id <= 3; id++) {
          shops.add(new GroupsExample(id, members, scratch.path().resolve("host-" + id)));
        }
        shops.forEach(shop -> shop.host.whenReady().join());
        shops.forEach(shop -> shop.deliver(out));
      } finally {
        shops.forEach(GroupsExample::close);
      }
    }
  }

  /**
   * The lock makes hosts take turns. It does not make the two commands atomic, and it does not stop
   * a holder whose session has expired: for that, a state machine must check the permit's token.
   */
  private void deliver(PrintStream out) {
    try (Permit permit = locks.lock("truck").acquire(Duration.ofMinutes(1)).join().orElseThrow()) {
      out.println("host " + host.id() + " holds the truck with token " + permit.token());
      out.println("  north has " + north.propose(5L).join() + " items");
      out.println("  south has " + south.propose(2L).join() + " items");
    }
  }

  @Override
  public void close() {
    locks.close();
    host.close(); // closes all groups
  }
}
