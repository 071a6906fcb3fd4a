package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.replicated.CommandTrail;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A replica that applies the chosen decrees, as determined by the votes on the disks. It defines
 * what every node must apply and answer. A <i>place</i> is the number of commands before a command
 * in the chosen log.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class Reference<C, R> {

  /** The number of commands between two comparisons of the whole state. */
  static final int DIGEST_PLACES = 64;

  private final StateMachine<C, R> machine;
  private final Codec<NumberedCommand<C>> codec;
  private final Function<? super StateMachine<C, R>, Object> digest;
  private final RoundTrip checkResult;
  private final List<AppliedCommand<C, R>> applied = new ArrayList<>();
  private final Map<Long, C> proposed = new HashMap<>();
  private final List<Object> digests = new ArrayList<>();
  private final List<Integer> placeAfterSlot = new ArrayList<>(List.of(0));
  private final Set<Long> numbers = new HashSet<>();
  private final Map<NodeId, Long> boots = new TreeMap<>();
  private Consumer<Moment> listener = at -> {};
  private long timeMillis;
  private int commandVersion = 1;

  /**
   * An applied command.
   *
   * @param number the number of its operation
   * @param command the command of the application
   * @param at its slot, and the replicated time there
   * @param result what the state machine returned; may be null
   * @param encoded the command as the application's codec has encoded it
   */
  record AppliedCommand<C, R>(
      long number, C command, Moment at, @Nullable R result, Bytes encoded) {
    @Override
    public String toString() {
      return "    slot " + at.slot() + "  #" + number + "  " + command + "  ->  " + result;
    }
  }

  Reference(
      StateMachine<C, R> machine,
      Codec<NumberedCommand<C>> codec,
      Function<? super StateMachine<C, R>, Object> digest,
      RoundTrip checkResult) {
    this.machine = machine;
    this.codec = codec;
    this.digest = digest;
    this.checkResult = checkResult;
    digests.add(digest.apply(machine));
  }

  /**
   * Records a command that a client proposes. This replica applies it as it was proposed, and not
   * as the codec has decoded it, so a codec that loses something causes a difference.
   */
  void onProposed(long number, C command) {
    proposed.put(number, command);
  }

  /** Sets what is called after each command. */
  void afterEachCommand(Consumer<Moment> listener) {
    this.listener = listener;
  }

  /** Applies the decree of the next slot. */
  void apply(long slot, Decree decree) {
    if (decree instanceof CommandBatch batch) {
      timeMillis = Math.max(timeMillis + batch.elapsedMillis(), batch.clockMillis());
      for (Command command : batch.commands()) {
        if (CommandTrail.isAnnouncement(command)) {
          continue;
        }
        NumberedCommand<C> numbered = codec.decode(command.payload().buffer());
        if (!isDue(command.id(), numbered.number())) {
          continue;
        }
        Moment at = new Moment(slot, timeMillis, commandVersion);
        C wanted = proposed.remove(numbered.number());
        applied.add(
            apply(
                numbered.number(),
                wanted == null ? numbered.command() : wanted,
                at,
                encoded(command)));
        listener.accept(at);
        if (applied.size() % DIGEST_PLACES == 0) {
          digests.add(digest.apply(machine));
        }
      }
    } else if (decree instanceof StopSign sign) {
      commandVersion = sign.next().versions().commands();
    }
    placeAfterSlot.add(applied.size());
  }

  private static Bytes encoded(Command command) {
    ByteBuffer payload = command.payload().buffer();
    NumberedCommand.number(payload);
    byte[] encoded = new byte[payload.remaining()];
    payload.get(encoded);
    return Bytes.wrap(encoded);
  }

  /** Applies a command. Checks invariants U1 and U2. */
  private AppliedCommand<C, R> apply(long number, C command, Moment at, Bytes encoded) {
    R result;
    try {
      result = machine.apply(command, at);
    } catch (RuntimeException | AssertionError e) {
      throw new SimulationFailure(
          "U1",
          "the state machine throws at slot "
              + at.slot()
              + ", command #"
              + number
              + " "
              + command
              + ": "
              + e,
          e);
    }
    checkResult.check(result, () -> "the result of command #" + number + " " + command);
    return new AppliedCommand<>(number, command, at, result, encoded);
  }

  /**
   * Returns whether a chosen command is to be applied (invariant I12). A command that is chosen
   * again is not applied again. A command is not applied either if the process that proposed it is
   * known to have been restarted since.
   */
  private boolean isDue(CommandId id, long number) {
    long boot = boots.merge(id.origin(), id.boot(), Math::max);
    return boot == id.boot() && numbers.add(number);
  }

  /** Returns how many commands the slots up to this one contain. */
  int placeAfter(long slot) {
    require(
        slot < placeAfterSlot.size(),
        "I7",
        "slot %s is treated as chosen, but the votes on the disks choose only slots up to %s",
        slot,
        placeAfterSlot.size() - 1);
    return placeAfterSlot.get((int) slot);
  }

  /** Returns the last applied slot. */
  long throughSlot() {
    return placeAfterSlot.size() - 1;
  }

  /** Returns the command at that place. Checks invariant I7: the command must be chosen. */
  AppliedCommand<C, R> at(int place) {
    require(
        place < applied.size(),
        "I7",
        "a command is applied as number %s, but only %s are chosen",
        place,
        applied.size());
    return applied.get(place);
  }

  /** Returns the replicated time of the last batch. */
  long timeMillis() {
    return timeMillis;
  }

  /** Returns the last applied commands, at most {@code commands}, as text. */
  List<String> tail(int commands) {
    return applied.subList(Math.max(0, applied.size() - commands), applied.size()).stream()
        .map(AppliedCommand::toString)
        .toList();
  }

  /** Returns the state machine, which has applied {@link #places} commands. */
  StateMachine<C, R> machine() {
    return machine;
  }

  /** Returns how many commands the chosen prefix contains. */
  int places() {
    return applied.size();
  }

  /**
   * Returns the digest of the state after {@code places} commands, a multiple of {@link
   * #DIGEST_PLACES}.
   */
  Object digestAfter(int places) {
    return digests.get(places / DIGEST_PLACES);
  }
}
