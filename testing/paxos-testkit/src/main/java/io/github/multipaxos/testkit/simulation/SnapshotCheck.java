package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks at the end of every run that a snapshot holds the state (I9), because the faults of a seed
 * may never make a node restore one. Applies the chosen commands to a new state machine, and
 * restores its snapshots into others, which must then have the same state and give the same
 * results. Does so at several places, since the last state may happen to be the initial one.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
final class SnapshotCheck<C, R> {

  private static final int FIRST_PLACES = 4;
  private static final int SPREAD_PLACES = 12;

  /** The least number of commands that a restored state machine applies, if there are that many. */
  private static final int FOLLOWED_PLACES = 64;

  private static final String NEW = "restored into a new state machine";
  private static final String USED =
      "restored into a state machine that had an older state (restore must replace all of it)";
  private static final String LATE =
      "written after further commands (if its snapshot is written from state that later commands change, copy that state in snapshot())";

  private final Plan.Application<C, R> application;
  private final Reference<C, R> reference;
  private final StateMachine<C, R> original;
  private final byte[] initial;
  private final List<Restored<C, R>> followers = new ArrayList<>();

  /** A state machine that was restored from the snapshot after {@code places} commands. */
  private record Restored<C, R>(StateMachine<C, R> machine, int places, String how) {
    @Override
    public String toString() {
      return "the snapshot after " + places + " commands, " + how + ",";
    }
  }

  SnapshotCheck(Plan.Application<C, R> application, Reference<C, R> reference) {
    this.application = application;
    this.reference = reference;
    this.original = application.machine().get();
    this.initial = write(own(original).snapshot());
  }

  void run() {
    int before = 0;
    byte[] older = write(original.snapshot());
    for (int places : placesToCheck()) {
      Snapshot unwritten = original.snapshot();
      for (int place = before; place < places; place++) {
        applyToAll(place);
      }
      Restored<C, R> used = restore(application.machine().get(), older, before, NEW);
      requireSameState(
          used.machine(), restore(application.machine().get(), write(unwritten), before, LATE));
      if (before + 1 < places) {
        apply(used.machine(), before); // fills what it derives from its state, as in a node
      }
      byte[] snapshot = write(original.snapshot());
      followers.removeIf(
          it -> places - it.places() > Math.max(FOLLOWED_PLACES, reference.places() / 4));
      follow(restore(application.machine().get(), snapshot, places, NEW));
      follow(restore(used.machine(), snapshot, places, USED));
      before = places;
      older = snapshot;
    }
  }

  private SortedSet<Integer> placesToCheck() {
    SortedSet<Integer> places = new TreeSet<>();
    for (int first = 1; first <= Math.min(FIRST_PLACES, reference.places()); first++) {
      places.add(first);
    }
    for (long part = 1; part <= SPREAD_PLACES; part++) {
      places.add((int) (reference.places() * part / SPREAD_PLACES));
    }
    return places.tailSet(1);
  }

  private void follow(Restored<C, R> restored) {
    requireSameState(original, restored);
    followers.add(restored);
  }

  private void applyToAll(int place) {
    R expected = apply(original, place);
    for (Restored<C, R> follower : followers) {
      R result = apply(follower.machine(), place);
      require(
          Objects.equals(result, expected),
          "I9",
          "%s answers %s to the later command %s, and the original %s",
          follower,
          result,
          reference.at(place).command(),
          expected);
    }
  }

  /** Applies a copy of the command, because a state machine may keep it and change it. */
  private @Nullable R apply(StateMachine<C, R> machine, int place) {
    Reference.AppliedCommand<C, R> applied = reference.at(place);
    Codec<C> codec = application.codec();
    return machine.apply(codec.decode(applied.encoded().buffer()), applied.at());
  }

  private void requireSameState(StateMachine<C, R> expected, Restored<C, R> restored) {
    StateMachine<C, R> actual = restored.machine();
    requireSameDigest(
        application.digest().apply(expected), application.digest().apply(actual), restored);
    requireSameDigest(expected.digest(), actual.digest(), restored);
    byte[] wanted = write(own(expected).snapshot());
    byte[] found = write(own(actual).snapshot());
    if (wanted.length > 0 && isReordering(wanted, found)) {
      return;
    }
    // Neither sign is enough alone: equal states may have other bytes, and a field may be a cache.
    FieldComparison fields = new FieldComparison(own(expected), own(actual));
    require(
        fields.difference() == null,
        "I9",
        "%s differs from the original in %s; snapshot and restore must cover that field, or it must be transient if it is not part of the state",
        restored,
        fields.difference());
    require(
        fields.isEqual() || wanted.length == 0 || !Arrays.equals(found, initial),
        "I9",
        "%s gives the initial state; restore must read the snapshot",
        restored);
  }

  /**
   * Leaves out sessions that the simulation has added, whose bytes would hide an empty snapshot.
   */
  private static StateMachine<?, ?> own(StateMachine<?, ?> machine) {
    return machine instanceof ServedMachine<?, ?> served ? served.own() : machine;
  }

  private static void requireSameDigest(Object expected, Object actual, Restored<?, ?> restored) {
    require(
        expected.equals(actual),
        "I9",
        "%s has the digest %s, and the original %s",
        restored,
        actual,
        expected);
  }

  /** Returns whether the same bytes occur equally often, as when a hash map has another order. */
  private static boolean isReordering(byte[] one, byte[] other) {
    int[] surplus = new int[1 << Byte.SIZE];
    for (byte each : one) {
      surplus[Byte.toUnsignedInt(each)]++;
    }
    for (byte each : other) {
      surplus[Byte.toUnsignedInt(each)]--;
    }
    return Arrays.stream(surplus).allMatch(count -> count == 0);
  }

  private static byte[] write(Snapshot snapshot) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      snapshot.writeTo(out);
    } catch (IOException e) {
      throw new SimulationFailure("U1", "the state machine cannot write a snapshot: " + e, e);
    }
    return out.toByteArray();
  }

  private Restored<C, R> restore(
      StateMachine<C, R> machine, byte[] snapshot, int places, String how) {
    Restored<C, R> restored = new Restored<>(machine, places, how);
    try {
      machine.restore(new ByteArrayInputStream(snapshot));
    } catch (IOException e) {
      throw new SimulationFailure("U1", restored + " cannot be read: " + e, e);
    }
    return restored;
  }
}
