package io.github.multipaxos.testkit.scenario;

import java.util.List;

/**
 * The state of a scripted cluster between two directives. Ballots, decrees and messages are texts,
 * as in the output of scenarios.
 *
 * @param nodes the nodes, in the order of their ids
 * @param messages the messages in flight and those held, oldest first
 * @param cuts the links that lose messages, as {@code 1->2}
 */
public record ClusterView(List<Node> nodes, List<PacketView> messages, List<String> cuts) {

  /** A cluster without nodes. */
  public static final ClusterView NONE = new ClusterView(List.of(), List.of(), List.of());

  /**
   * A node, with its memory and its disk.
   *
   * @param role the role in lower case, or {@code down}
   * @param leader the ballot of the leader that this node follows; {@code 0.0} without one
   * @param promised the highest ballot that the running node has promised
   * @param promisedOnDisk the promise that the node would find if it restarted now
   * @param chosenThrough the last slot that the node has applied
   * @param isStalled whether the disk does not make writes durable
   * @param entries what the log holds of each slot, in the order in which it was written
   */
  public record Node(
      int id,
      String role,
      String leader,
      String promised,
      String promisedOnDisk,
      long chosenThrough,
      boolean isStalled,
      List<SlotView> entries) {}

  /**
   * A vote in a slot, or a decree that was learnt without a vote.
   *
   * @param ballot the ballot of the vote; empty if the decree was only learnt
   * @param isDurable whether the record is on disk, and not only in memory
   */
  public record SlotView(long slot, String ballot, String decree, boolean isDurable) {}

  /**
   * A message.
   *
   * @param text the contents of the message
   * @param isHeld whether the message waits for {@code release}
   * @param selection the words that select this message in a directive
   */
  public record PacketView(
      int from, int to, String kind, String text, boolean isHeld, String selection) {}
}
