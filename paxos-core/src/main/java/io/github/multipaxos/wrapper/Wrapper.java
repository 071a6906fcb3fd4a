package io.github.multipaxos.wrapper;

import io.github.multipaxos.Codec;
import io.github.multipaxos.StateMachine;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;

/**
 * Describes a state machine of the library that wraps another one, and so has its own part in the
 * commands, the snapshots and the digest.
 *
 * @param kind the word for the format of its commands and snapshots. It is stored and sent, so it
 *     never changes
 * @param wrapped the state machine inside
 * @param digestAround computes the digest of the wrapper from that of the wrapped state machine
 * @param onErasure drops the stored results, which may quote deleted data (rule BD9)
 * @param isNew says whether a request would reach the wrapped state machine now (rule BD5)
 * @param wakeUp turns the command of a wake-up into the one to propose now, if any (rule BD12)
 * @param answers the names of the results that it encodes, and of its service's events (rule RL2)
 */
public record Wrapper(
    String kind,
    StateMachine<?, ?> wrapped,
    LongUnaryOperator digestAround,
    Runnable onErasure,
    Predicate<Object> isNew,
    Function<Object, Optional<?>> wakeUp,
    AnswerSchema answers) {

  /** Describes a wrapper that encodes no results. */
  public Wrapper(String kind, StateMachine<?, ?> wrapped, LongUnaryOperator digestAround) {
    this(kind, wrapped, digestAround, AnswerSchema.NONE);
  }

  /** Describes a wrapper that takes no part in erasures and trials. */
  public Wrapper(
      String kind,
      StateMachine<?, ?> wrapped,
      LongUnaryOperator digestAround,
      AnswerSchema answers) {
    this(kind, wrapped, digestAround, () -> {}, request -> true, Optional::of, answers);
  }

  /**
   * Marks a state machine of the library that only adapts the application's machine to another
   * interface. It adds nothing to commands and snapshots, and hides no wrapper.
   */
  public interface Adapter {}

  /** The superclass of the wrappers. They are final, so applications cannot call its method. */
  public abstract static class Described {
    /** Creates a wrapper. */
    protected Described() {}

    /** Returns the description of this wrapper. */
    protected abstract Wrapper describe();

    /** Forgets the sessions of this wrapper, if it has any. The wrapped state stays as it is. */
    protected void clearSessions() {}
  }

  /** The codec of the commands of a wrapper. */
  public interface Format<C> extends Codec<C> {
    /** Returns the {@link Wrapper#kind} whose commands this codec writes. */
    String kind();
  }

  /** Has a wrapper of the library forget its sessions, and returns the state machine inside. */
  public static StateMachine<?, ?> clear(StateMachine<?, ?> machine) {
    Described wrapper = (Described) machine;
    wrapper.clearSessions();
    return wrapper.describe().wrapped();
  }

  /** Returns the description of a state machine; empty if it is no wrapper of the library. */
  public static Optional<Wrapper> of(StateMachine<?, ?> machine) {
    return machine instanceof Described wrapper
        ? Optional.of(wrapper.describe())
        : Optional.empty();
  }
}
