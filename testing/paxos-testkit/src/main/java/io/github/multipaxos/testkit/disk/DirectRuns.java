package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.Moment;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Calls the store without a node and without faults. Finds the errors that every replica would make
 * alike, and that a comparison of replicas therefore misses.
 */
final class DirectRuns<C, R> {

  private static final int BATCHES = 16;

  private final Subject<?, C, R> subject;
  private final Script<C> script;
  private final Path directory;

  /** The digests before the first batch and after each one, and the results of all commands. */
  private record Trace(List<@Nullable Object> digests, List<@Nullable Object> results) {}

  /** How the commands of a batch are spread over slots. */
  private enum Layout {
    SHARED_SLOT,
    FIRST_COMMAND_ONLY,
    OWN_SLOTS,
    OWN_HIGHER_SLOTS
  }

  DirectRuns(Subject<?, C, R> subject, Script<C> script, Path directory) {
    this.subject = subject;
    this.script = script;
    this.directory = directory;
  }

  /** Returns whether results can be compared, which those without {@code equals} cannot. */
  boolean check() throws IOException {
    Trace shared = run(Layout.SHARED_SLOT);

    Trace again = run(Layout.SHARED_SLOT);
    requireSame(
        shared.digests,
        again.digests,
        "two runs of the same commands have different digests",
        "the digest has no equals(), apply() is not deterministic, or the store has state outside"
            + " its directory");
    checkClearing(shared.digests.get(0));
    if (areSame(shared.digests, run(Layout.FIRST_COMMAND_ONLY).digests)) {
      throw new Defect(
          "only the first command of a slot changes the digest",
          "apply() skips a command if its slot is not above the stored one, but many commands share"
              + " a slot: leave the skipping to the node. Or the digest does not show the commands");
    }
    boolean comparesResults = areSame(shared.results, again.results);
    checkSharing(shared, comparesResults);
    return comparesResults;
  }

  /** A state that holds slot numbers may depend on the layout. Any other state must not. */
  private void checkSharing(Trace shared, boolean comparesResults) throws IOException {
    Trace own = run(Layout.OWN_SLOTS);
    Trace higher = run(Layout.OWN_HIGHER_SLOTS);
    if (areSame(own.digests, higher.digests)
        && (!comparesResults || areSame(own.results, higher.results))) {
      String cause =
          "a command does not see the effects of the earlier commands of its slot, which endSlot()"
              + " has not written yet";
      String symptom = " differ when commands share slots instead of having one each";
      requireSame(own.digests, shared.digests, "the digests" + symptom, cause);
      if (comparesResults) {
        requireSame(own.results, shared.results, "the results" + symptom, cause);
      }
    }
  }

  private void checkClearing(@Nullable Object empty) throws IOException {
    Object cleared = withClearedStore(Subject.Instance::digest);
    if (!Objects.deepEquals(cleared, empty)) {
      throw new Defect(
          "after restoreFrom() with an empty directory the digest is %s, but that of a new store is %s"
              .formatted(Defect.show(cleared), Defect.show(empty)),
          "restoreFrom() leaves old content, so a restarted node applies its log a second time");
    }
  }

  private Trace run(Layout layout) throws IOException {
    Image.EMPTY.writeTo(directory);
    Trace trace = new Trace(new ArrayList<>(), new ArrayList<>());
    withClearedStore(
        instance -> {
          apply(instance, layout, trace);
          return null;
        });
    return trace;
  }

  private void apply(Subject.Instance<C, R> instance, Layout layout, Trace trace)
      throws IOException {
    boolean isShared = layout == Layout.SHARED_SLOT;
    long slot = layout == Layout.OWN_HIGHER_SLOTS ? 1_000_003 : 1;
    int version = instance.machine().newestCommandVersion();
    boolean seemsWhole = instance.holdsWholeState();
    trace.digests.add(instance.digest());
    for (int batch = 0; batch < BATCHES; batch++) {
      List<C> commands = script.batch(batch);
      int count = layout == Layout.FIRST_COMMAND_ONLY ? 1 : commands.size();
      for (int i = 0; i < count; i++) {
        Moment at = new Moment(slot, Driver.BEGIN_MILLIS + batch * 1000L, version);
        trace.results.add(instance.machine().apply(commands.get(i), at));
        if (!isShared || i == count - 1) {
          instance.store().endSlot(slot, ByteBuffer.allocate(Long.BYTES).putLong(slot).array());
          slot += layout == Layout.OWN_HIGHER_SLOTS ? 7 : 1;
        }
      }
      trace.digests.add(instance.digest());
      if (seemsWhole && !instance.holdsWholeState()) {
        throw new Defect(
            "snapshot() returns Snapshot.NONE in a new state machine, but not later",
            "a restarted node takes the store for the whole state, and loses the rest; return it always or never");
      }
    }
    instance.store().flush();
  }

  private interface Task<C, R> {
    @Nullable Object run(Subject.Instance<C, R> instance) throws IOException;
  }

  /** Starts the store as a node without a snapshot does. */
  private @Nullable Object withClearedStore(Task<C, R> task) throws IOException {
    Path nothing = directory.resolveSibling("nothing");
    Image.EMPTY.writeTo(nothing);
    try (Subject.Instance<C, R> instance = subject.create(directory)) {
      var _ = instance.store().open();
      instance.store().restoreFrom(nothing);
      return task.run(instance);
    } catch (Defect e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      throw new Defect(
          "the store throws " + e,
          "an error that needs no power cut; see the cause of this exception",
          e);
    }
  }

  private static boolean areSame(List<@Nullable Object> one, List<@Nullable Object> other) {
    return Arrays.deepEquals(one.toArray(), other.toArray());
  }

  private static void requireSame(
      List<@Nullable Object> expected, List<@Nullable Object> found, String symptom, String cause) {
    for (int i = 0; i < expected.size(); i++) {
      if (!Objects.deepEquals(expected.get(i), found.get(i))) {
        throw new Defect(
            "%s: %s instead of %s"
                .formatted(symptom, Defect.show(found.get(i)), Defect.show(expected.get(i))),
            cause);
      }
    }
  }
}
