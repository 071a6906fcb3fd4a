package io.github.multipaxos.examples.local;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import java.util.function.BiPredicate;

/**
 * A transport that drops selected outgoing messages, as a real network may do with any message at
 * any time.
 */
public final class CuttableTransport extends ForwardingTransport {

  private static final BiPredicate<NodeId, Message> NONE = (to, message) -> false;
  private static final BiPredicate<NodeId, Message> ALL = (to, message) -> true;

  private volatile BiPredicate<NodeId, Message> isDropped = NONE;

  /** Wraps a transport. */
  public CuttableTransport(Transport transport) {
    super(transport);
  }

  /** Drops, from now on, all outgoing messages for which the predicate returns true. */
  public void dropIf(BiPredicate<NodeId, Message> isDropped) {
    this.isDropped = isDropped;
  }

  /** Drops all outgoing messages, so that the node appears dead to its peers. */
  public void cut() {
    isDropped = ALL;
  }

  /** Stops dropping messages. */
  public void heal() {
    isDropped = NONE;
  }

  @Override
  public void send(NodeId to, Message message) {
    // For a moment after a restart or an upgrade, a message may travel through another node.
    boolean drops =
        message instanceof Relayed relayed
            ? isDropped.test(relayed.to(), relayed.message())
            : isDropped.test(to, message);
    if (!drops) {
      super.send(to, message);
    }
  }
}
