package io.github.multipaxos.node.state;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.Wrapper;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The wrappers of the library around a state machine, which determine the format of its commands
 * and snapshots (rule N15).
 *
 * <p>A wrapper of the application may hide further wrappers or convert the data, so the kind is
 * known only up to that wrapper. Two kinds conflict if they differ in the part that both know.
 *
 * @param words the {@linkplain Wrapper#kind word} and a slash for each wrapper, from the outside
 *     in, and then {@code plain} unless the rest is unknown. An example is {@code sessions/plain}.
 *     This text is stored and sent
 */
public record MachineKind(String words) {

  /** The kind that conflicts with no other. */
  public static final MachineKind UNKNOWN = new MachineKind("");

  private static final String PLAIN = "plain";

  /** The kind of a state machine without a wrapper. */
  public static final MachineKind BARE = new MachineKind(PLAIN);

  /** Returns the kind with which a node is started. */
  @SuppressWarnings("ReferenceEquality") // a wrapper returns another object
  public static MachineKind of(NodeSettings<?, ?> node) {
    if (node.isWitness()) {
      return UNKNOWN;
    }
    StringBuilder words = new StringBuilder();
    StateMachine<?, ?> machine = node.machine();
    for (Optional<Wrapper> it = Wrapper.of(machine); it.isPresent(); it = Wrapper.of(machine)) {
      words.append(it.get().kind()).append('/');
      machine = it.get().wrapped();
    }
    if (machine.innermost() == machine || machine instanceof Wrapper.Adapter) {
      words.append(PLAIN);
    }
    // A codec of another kind reveals a wrapper that does not override innermost(), or a converter.
    String codec = node.codec() instanceof Wrapper.Format<?> format ? format.kind() : PLAIN;
    boolean hasItsCodec = words.indexOf(codec) == 0;
    return hasItsCodec ? new MachineKind(words.toString()) : UNKNOWN;
  }

  /**
   * Returns whether a node puts sessions around the state of a snapshot that has none. Only the
   * snapshot with which a restored cluster begins allows that, because the log after any other has
   * commands without sessions. The state machine of a {@code Replica} has never been a plain one.
   */
  public static boolean gainsSessions(NodeSettings<?, ?> node, Checkpoint snapshot) {
    return snapshot.prefixes().endsWithJump() && mayGainSessions(node, snapshot.written().kind());
  }

  /** Returns whether a node could put its sessions around a backup of this kind. */
  public static boolean mayGainSessions(NodeSettings<?, ?> node, MachineKind backup) {
    return backup.equals(BARE)
        && of(node).words.matches("(owning-)?sessions/(plain)?")
        && Sampler.inside(node.machine()).isEmpty();
  }

  /** Returns whether state machines of the two kinds cannot read each other's data. */
  public boolean conflictsWith(MachineKind other) {
    return !words.startsWith(other.words) && !other.words.startsWith(words);
  }

  /** Returns the kind as an error message names it. */
  public String describe() {
    StringJoiner text = new StringJoiner(" around ");
    for (String word : words.replace("/" + PLAIN, "").split("/", -1)) {
      text.add(
          switch (word) {
            case PLAIN -> "a plain StateMachine";
            case "sessions" -> "a SessionMachine";
            case "owning-sessions" ->
                "OwningSessions (a RecordMachine, a ServiceMachine or Coordination)";
            case "participant" -> "a ParticipantMachine";
            case "" -> "a wrapper of the application";
            default -> word;
          });
    }
    return text.toString();
  }
}
