package io.github.multipaxos.model;

/**
 * The unique id of a proposal. The originating node uses it to match the applied command to the
 * waiting client.
 *
 * @param origin the node on which {@code propose} was called
 * @param boot the boot count of that node, which distinguishes its commands from those that it
 *     proposed before a restart; negated in the library's own commands
 * @param sequence the proposal's sequence number, which restarts at 1 each time the node starts
 */
public record CommandId(NodeId origin, long boot, long sequence) {

  /** Returns {@code origin/boot/sequence}. */
  @Override
  public String toString() {
    return origin + "/" + boot + "/" + sequence;
  }
}
