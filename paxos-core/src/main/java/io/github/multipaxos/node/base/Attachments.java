package io.github.multipaxos.node.base;

import io.github.multipaxos.DiskState;
import io.github.multipaxos.watch.Feed;
import io.github.multipaxos.wrapper.CommandName;
import io.github.multipaxos.wrapper.TableLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a state machine that the node serves.
 *
 * @param <C> the command type
 * @param wakeUps the sources of deadlines
 * @param feeds the feeds to which the state machine publishes
 * @param store the files of the state machine; null if its state is in memory
 * @param skipped the commands that the state machine must not get
 * @param eraseAfter how long after a command the leader asks for an erasure; null for never
 * @param tables the limits of a state machine of tables
 * @param start receives the progress of the start
 */
public record Attachments<C>(
    List<WakeUp<C>> wakeUps,
    List<Feed<?>> feeds,
    @Nullable DiskState store,
    List<CommandName> skipped,
    @Nullable Duration eraseAfter,
    TableLimits tables,
    StartProgress start) {

  /**
   * A source of deadlines.
   *
   * @param deadlineMillis reads the next deadline from the state machine
   * @param command creates the command to propose when it is due
   * @param now gives the form in which to propose that command now; empty if it has to wait
   */
  public record WakeUp<C>(
      LongSupplier deadlineMillis, Supplier<C> command, Function<C, Optional<C>> now) {

    public WakeUp(LongSupplier deadlineMillis, Supplier<C> command) {
      this(deadlineMillis, command, Optional::of);
    }
  }

  public Attachments {
    wakeUps = List.copyOf(wakeUps);
    feeds = List.copyOf(feeds);
    skipped = List.copyOf(skipped);
  }

  /** Creates the attachments of a state machine that gets every command. */
  public Attachments(List<WakeUp<C>> wakeUps, List<Feed<?>> feeds, @Nullable DiskState store) {
    this(wakeUps, feeds, store, List.of());
  }

  /** Creates the attachments of a state machine whose state is in memory. */
  public Attachments(List<WakeUp<C>> wakeUps, List<Feed<?>> feeds) {
    this(wakeUps, feeds, null);
  }

  public static <C> Attachments<C> none() {
    return new Attachments<>(List.of(), List.of());
  }

  /** Creates the attachments of a node that erases only on request. */
  public Attachments(
      List<WakeUp<C>> wakeUps,
      List<Feed<?>> feeds,
      @Nullable DiskState store,
      List<CommandName> skipped) {
    this(wakeUps, feeds, store, skipped, null, TableLimits.defaults(), new StartProgress(() -> 0));
  }
}
