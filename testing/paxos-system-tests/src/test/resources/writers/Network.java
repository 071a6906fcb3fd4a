package io.github.multipaxos.system.stored;

import io.github.multipaxos.*;
import io.github.multipaxos.message.*;
import io.github.multipaxos.model.*;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.util.List;

/** Lets unchanged members stop at any level, and keeps their votes open. */
final class Network extends ForwardingTransport {
  static volatile int level = 1;
  static volatile boolean losesVotes;

  Network() { super(NettyTransport.create()); }

  @Override
  public void send(NodeId to, Message message) {
    if (message instanceof MembershipRequest it) {
      super.send(to, new MembershipRequest(it.leader(), it.next().withVersions(Versions.supported(level, it.next().versions().commands()))));
    } else if (!(losesVotes && message instanceof Message.Accepted)) {
      super.send(to, message);
    }
  }

  /** Has a follower ask for an upgrade. Its request reaches the leader with this level in place of the newest. */
  static void raise(List<? extends PaxosNode<?, ?>> nodes, int next) throws Exception {
    level = next;
    Writing.await("the level " + next, () -> {
      if (nodes.stream().allMatch(it -> Writing.levelOf(it) == next && it.details().leader().isPresent())) return true;
      nodes.stream().filter(it -> it.details().role() == Role.FOLLOWER && Writing.levelOf(it) < next).findFirst()
          .ifPresent(it -> it.changeMembers(MembershipEdit::upgrade));
      Thread.sleep(700);
      return false;
    });
  }
}
