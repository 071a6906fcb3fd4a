package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.network.Packet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Selects packets by receiver, by sender, and by words in their lines. */
final class Selection {

  static final String USAGE = "N|all [from M] [Kind] [key=value …] [oldest|newest]";

  private final Optional<NodeId> to;
  private final Optional<NodeId> from;
  private final List<String> traits;
  private final boolean isOldestOnly;
  private final boolean isNewestOnly;

  /** Parses all remaining words. */
  Selection(Words words) {
    String receiver = words.next("a node, or `all`,");
    this.to = receiver.equals("all") ? Optional.empty() : Optional.of(Words.node(receiver));
    this.from = words.takeAfter("from").map(Words::node);
    this.isOldestOnly = words.take("oldest");
    this.isNewestOnly = words.take("newest");
    this.traits = words.rest();
  }

  Optional<NodeId> to() {
    return to;
  }

  /** Returns the selected packets, in the given order. */
  List<Packet> of(List<Packet> packets, MessageFormatter formatter) {
    List<Packet> selected = new ArrayList<>();
    for (Packet packet : packets) {
      if (to.map(packet.to()::equals).orElse(true)
          && from.map(packet.from()::equals).orElse(true)
          && List.of(formatter.line(packet).split("\\s+")).containsAll(traits)) {
        selected.add(packet);
      }
    }
    if (selected.size() > 1 && isOldestOnly) {
      return selected.subList(0, 1);
    }
    return selected.size() > 1 && isNewestOnly
        ? selected.subList(selected.size() - 1, selected.size())
        : selected;
  }
}
