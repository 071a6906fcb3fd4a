package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every command takes effect once in a {@link DiskState}, whenever the power fails.
 *
 * <pre>{@code
 * DiskStateCheck.of(DiskCounter::new)
 *     .commands(Codec.longs(), random -> random.between(1, 9))
 *     .digest(DiskCounter::total)
 *     .seed(42)
 *     .run();
 * }</pre>
 *
 * <p>The check runs three real nodes in virtual time, with several commands in each slot. One node
 * loses power about 60 times: between two commands of a slot, and before, within and after {@code
 * endSlot}, {@code linkInto} and {@code restoreFrom}, also while it recovers from the previous cut.
 * It restarts on an image of the store's directory from that instant, so closing the store saves
 * nothing. It also restarts with an older image, with an emptied directory, and with a store that
 * is ahead of its log. After each slot, its results and its digest must equal those of a node
 * without faults. Files that the store shares with a snapshot must never change.
 *
 * <p>The check sees files, not system calls, which limits it:
 *
 * <ul>
 *   <li>An image has all that the store has passed to the operating system, so a missing {@code
 *       fsync} is not found. Neither is a torn write in the middle of a file.
 *   <li>An image from within a call is composed of the files before and after it. A call that
 *       changes several files passes if some order of the changes is safe, which need not be the
 *       store's order. A store that protects changes to several files only by a journal that is
 *       gone when the call returns fails, although it may be correct.
 *   <li>After a cut within {@code restoreFrom} the node always restores again, so a mark that has
 *       outlived its content is not found. A mark is tested only if the state machine returns
 *       {@link Snapshot#NONE}.
 *   <li>{@code flush} runs between two commands, never at the same time as one.
 *   <li>The seed determines the commands and the cuts, but not the store's own threads.
 *   <li>All files must be in the given directory, and may have 128 MiB in total. Configure small
 *       buffers, so that a few hundred commands make the store write and merge files.
 * </ul>
 *
 * <p>Immutable; each method returns a changed copy. A run uses the calling thread and a temporary
 * directory, which it deletes.
 *
 * @param <M> the state machine
 * @param <C> the command type
 * @param <R> the result type
 */
public final class DiskStateCheck<M extends StateMachine<C, R>, C, R> {

  /**
   * Creates a state machine and its store, as the application does before it starts a node.
   *
   * @param <M> the state machine
   */
  @FunctionalInterface
  public interface Factory<M> {

    /**
     * Returns a new state machine whose store keeps its files in {@code directory}. The directory
     * exists, and is empty or holds what a power cut has left.
     */
    M create(Path directory) throws IOException;
  }

  private final Factory<M> factory;
  private final Function<? super M, ? extends DiskState> store;
  private final @Nullable Codec<C> codec;
  private final @Nullable Function<RandomSource, C> command;
  private final @Nullable Function<? super M, ?> digest;
  private final long seed;

  private DiskStateCheck(
      Factory<M> factory,
      Function<? super M, ? extends DiskState> store,
      @Nullable Codec<C> codec,
      @Nullable Function<RandomSource, C> command,
      @Nullable Function<? super M, ?> digest,
      long seed) {
    this.factory = factory;
    this.store = store;
    this.codec = codec;
    this.command = command;
    this.digest = digest;
    this.seed = seed;
  }

  /**
   * Returns a check of a state machine that is its own store. The check closes it if it is {@link
   * AutoCloseable}.
   */
  public static <M extends StateMachine<C, R> & DiskState, C, R> DiskStateCheck<M, C, R> of(
      Factory<M> factory) {
    return of(factory, machine -> machine);
  }

  /**
   * Returns a check of a state machine with a separate store. The check closes the state machine
   * and then the store, each if it is {@link AutoCloseable}.
   *
   * @param store returns the store of a state machine
   */
  public static <M extends StateMachine<C, R>, C, R> DiskStateCheck<M, C, R> of(
      Factory<M> factory, Function<? super M, ? extends DiskState> store) {
    Objects.requireNonNull(factory, "of(…) needs a factory, which is null");
    Objects.requireNonNull(store, "of(…) needs a function that returns the store, which is null");
    return new DiskStateCheck<>(factory, store, null, null, null, 1);
  }

  /**
   * Sets the codec and the commands. Required. Draw commands that often touch the same entries, and
   * whose repetition shows, such as increments.
   */
  public DiskStateCheck<M, C, R> commands(Codec<C> codec, Function<RandomSource, C> command) {
    return new DiskStateCheck<>(factory, store, codec, command, digest, seed);
  }

  /**
   * Sets the query that sums up the state. Required. It runs after each slot, should read the
   * store, and returns a value that later commands do not change and that has {@code equals}.
   * Results of commands are compared too, if they have {@code equals}.
   */
  public DiskStateCheck<M, C, R> digest(Function<? super M, ?> digest) {
    return new DiskStateCheck<>(factory, store, codec, command, digest, seed);
  }

  /** Sets the seed, which determines the commands and the cuts; the default is 1. */
  public DiskStateCheck<M, C, R> seed(long seed) {
    return new DiskStateCheck<>(factory, store, codec, command, digest, seed);
  }

  /**
   * Runs the check.
   *
   * @throws AssertionError if the store fails; the message names the seed, the cut and the likely
   *     cause
   * @throws IllegalArgumentException if the commands or the digest are not set
   * @throws UncheckedIOException if the check cannot use its temporary directory
   */
  public void run() {
    runBelow(Path.of(System.getProperty("java.io.tmpdir")));
  }

  /** Runs the check in a new directory below {@code parent}, and returns what has happened. */
  List<String> runBelow(Path parent) {
    if (codec == null || command == null || digest == null) {
      throw new IllegalArgumentException(
          "the check of a store needs commands(…) and digest(…) before it is run");
    }
    Subject<M, C, R> subject = new Subject<>(factory, store, codec, digest);
    RandomSource random = new RandomSource(seed);
    Script<C> script = new Script<>(codec, command, random.fork());
    List<String> events = new ArrayList<>();
    try {
      Path root = Files.createTempDirectory(parent, "paxos-disk-check-");
      Closeable deletion = () -> Image.delete(root);
      try (deletion) {
        events.add("runs without faults");
        boolean comparesResults = new DirectRuns<>(subject, script, root.resolve("direct")).check();
        new PowerCutRun<>(subject, script, random, root, comparesResults, events).run();
      }
      return events;
    } catch (Defect e) {
      List<String> last = events.subList(Math.max(0, events.size() - 4), events.size());
      throw new AssertionError(
          "the store fails the check with seed(%d): %s\nlast events:\n  %s"
              .formatted(seed, e.getMessage(), String.join("\n  ", last)),
          e.getCause());
    } catch (IOException e) {
      throw new UncheckedIOException("the check of a store cannot use its files in " + parent, e);
    }
  }
}
