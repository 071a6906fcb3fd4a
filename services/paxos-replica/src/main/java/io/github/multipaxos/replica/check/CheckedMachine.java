package io.github.multipaxos.replica.check;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.client.envelope.Removal;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.EncodesQueries;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.replica.TestCluster;
import io.github.multipaxos.replica.run.RecordRunner;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.run.StateWarnings;
import io.github.multipaxos.replica.run.TableParts;
import io.github.multipaxos.replica.run.TableRunner;
import io.github.multipaxos.replica.transaction.Transactions;
import io.github.multipaxos.replica.types.MachineAccess;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.retry.StoredResults;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.table.store.StoreFailure;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a {@link TestCluster}. It repeats every step on twins that were restored
 * from a snapshot, and compares them. Comparing with the other replicas would be too late for the
 * caller of the command, whose replica may be the first to apply it.
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 */
public final class CheckedMachine<S, C, R> extends ServedMachine<S, C, R>
    implements EncodesQueries {

  /** A twin lives for one step, and for one more for each so many entries of the state. */
  private static final int ENTRIES_PER_STEP = 16;

  /** So many steps of each kind wait for the clock to move. */
  private static final int SLOW_STEPS = 50;

  private static final int MAX_FRAMES = 12;

  private static final List<String> RUNNERS =
      List.of(RecordRunner.class.getName(), TableRunner.class.getName());

  private static final String CAUSES =
      ". Look for a clock, a random number, the order of a hash collection, or a field outside the"
          + " state";

  private static final String INDEX_CAUSES =
      ". Its function must depend only on the row, so look there for a clock, a random number or a"
          + " field that changes. To find rows by age, store at.timeMillis() in the row, and index that";

  private final Supplier<? extends ReplicaMachine<S, C, R>> machines;
  private final MachineTypes<S, C, R> types;
  private final AtomicReference<@Nullable String> problem;
  private final int maxVersion;
  private final List<Event> events = new ArrayList<>();
  private final Escapes escapes = new Escapes();
  private final Map<Object, Integer> stepsByKind = new HashMap<>();
  private @Nullable ServedMachine<S, C, R> twin;
  private long stepsLeft;

  /**
   * Restored with each twin, but not new, like a replica that gets a snapshot from its peers. Its
   * tables are on disk if the application has that store (rule ST11).
   */
  private final ServedMachine<S, C, R> used;

  /** An event has no value if it is too large for any feed. */
  private record Event(String key, @Nullable Bytes value) {}

  /**
   * Creates a checked machine.
   *
   * @param problem receives the first problem of the cluster, after which all commands are refused
   * @param maxVersion the newest command version that it admits to
   */
  public CheckedMachine(
      ReplicaMachine<S, C, R> machine,
      MachineTypes<S, C, R> types,
      Supplier<? extends ReplicaMachine<S, C, R>> machines,
      AtomicReference<@Nullable String> problem,
      int maxVersion) {
    super(machine, types);
    runner().keepRequestsWhole(); // The twins repeat whole steps.
    tables().ifPresent(it -> it.store().checkEveryUpdate());
    tables().ifPresent(TableParts::ignoreCostsOfTimers);
    this.machines = machines;
    this.types = types;
    this.problem = problem;
    this.maxVersion = maxVersion;
    MachineAccess.of(machine).observe(types, this::onEvent);
    S initial = runner().state();
    awaitNextMillisecond();
    ReplicaMachine<S, C, R> second = machines.get();
    MachineAccess.of(second).observe(types, this::onEvent);
    used = new ServedMachine<>(second, types);
    used.moveToTemporaryFiles(/* batchBytes= */ 0);
    types
        .state()
        .difference(initial, used.runner().state())
        .ifPresent(it -> report("replicas differ in their initial state: " + it + CAUSES));
  }

  private void onEvent(String key, Object event) {
    byte[] bytes = types.encodeEvent(event);
    events.add(new Event(key, bytes == null ? null : Bytes.wrap(bytes)));
  }

  @Override
  public Object run(C command, @Nullable SessionId session, Moment at) {
    Codec<C> codec = service().requests();
    byte[] bytes = codec.encode(command);
    return check(
        command,
        Keyed.inner(command).getClass(),
        () -> super.run(command, session, at),
        it -> it.run(codec.decode(ByteBuffer.wrap(bytes)), session, at));
  }

  @Override
  public void onTime(Moment at) {
    boolean isDue = machine().nextDeadlineMillis() <= at.timeMillis();
    var _ =
        check(
            "onTime()",
            isDue,
            () -> done(() -> super.onTime(at)),
            it -> done(() -> onTimeOf(it, at)));
  }

  private void onTimeOf(ServedMachine<S, C, R> copy, Moment at) {
    tables().ifPresent(own -> copy.tables().ifPresent(own::shareTimerAllowanceWith));
    copy.onTime(at);
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    var _ =
        check(
            "onSessionEnd()",
            SessionId.class,
            () -> done(() -> super.onSessionEnd(session, hasExpired, at)),
            it -> done(() -> it.onSessionEnd(session, hasExpired, at)));
  }

  private static Object done(Runnable step) {
    step.run();
    return Done.DONE;
  }

  private enum Done {
    DONE
  }

  @Override
  public <T> T read(Function<? super S, ? extends T> query) {
    ServedMachine<S, C, R> before = problem.get() == null ? twin() : null;
    T result = super.read(query);
    if (before != null) {
      difference(before)
          .ifPresent(it -> report("a query has changed the state: " + it + ". Use a command"));
      noteEscapes(result);
      checkIndexFunctions(this);
    }
    if (problem.get() != null) {
      throw refusal();
    }
    return result;
  }

  /** Runs a step on all machines. Returns its reply, or a refusal once there is a problem. */
  private Object check(
      Object step,
      Object kind,
      Supplier<Object> onOwn,
      Function<ServedMachine<S, C, R>, Object> onTwin) {
    if (problem.get() != null) {
      return refusal();
    }
    Object reply = Done.DONE;
    try {
      ServedMachine<S, C, R> other = twin();
      stepsLeft--;
      events.clear();
      reply = onOwn.get();
      checkIndexFunctions(this);
      List<Event> published = List.copyOf(events);
      if (types.tables() == null) {
        checkChangesInPlace(step, reply, other, published);
      }
      if (stepsByKind.merge(kind, 1, Integer::sum) <= SLOW_STEPS) {
        awaitNextMillisecond();
      }
      Object first = reply;
      // The twins take no part in an erasure, so their stored results may differ.
      boolean isOfLibrary =
          step instanceof Removal
              || step instanceof MigrationStep
              || (step instanceof Keyed && StoredResults.current().isRepeated());
      for (ServedMachine<S, C, R> each : List.of(other, used)) {
        events.clear();
        Object second = onTwin.apply(each);
        checkIndexFunctions(each);
        difference(each)
            .or(() -> isOfLibrary ? Optional.empty() : differenceOfReplies(first, second))
            .or(
                () ->
                    events.equals(published) ? Optional.empty() : Optional.of("the events differ"))
            .ifPresent(
                it -> report("replicas differ after " + step + ": " + it + CAUSES + hintFor(each)));
      }
      twin(); // now, so that a state that cannot be stored is blamed on this step
    } catch (RuntimeException | AssertionError e) {
      report(step + " would stop the cluster, or lose its result: " + e + placeOf(e));
    } catch (StoreFailure e) {
      report(step + " would stop a replica: " + e.getMessage());
    }
    return problem.get() == null ? reply : refusal();
  }

  private void checkIndexFunctions(ServedMachine<S, C, R> served) {
    served.tables().flatMap(it -> it.store().unreliableIndex()).ifPresent(this::report);
  }

  private static String hintFor(ServedMachine<?, ?, ?> twin) {
    return twin.tables().filter(it -> it.store().backing().isOnDisk()).isPresent()
        ? ". One has its tables on disk, so look also for == on keys, and for side effects in a stream that ends in count()"
        : "";
  }

  @Override
  public void closeFiles() {
    checkIndexFunctions(this); // A query may have noticed it since the last step.
    used.closeFiles();
  }

  /** Looks for the mistakes that tables rule out. */
  private void checkChangesInPlace(
      Object step, Object reply, ServedMachine<S, C, R> before, List<Event> published) {
    StateWarnings.hazardIn(types.state(), liveState())
        .or(escapes::changed)
        .ifPresent(it -> report("after " + step + ", " + it));
    noteEscapes(reply);
    if (reply instanceof RefusedException) {
      difference(before)
          .or(() -> published.stream().findFirst().map(it -> "it has published " + it.key))
          .ifPresent(
              it -> report(step + " was refused after a change: " + it + ". Throw before it"));
    }
  }

  private void noteEscapes(@Nullable Object result) {
    if (types.tables() == null) {
      escapes.onResult(result, liveState());
    }
  }

  private Optional<String> differenceOfReplies(@Nullable Object one, @Nullable Object other) {
    if (one == Done.DONE) {
      return Optional.empty();
    }
    if (one != null) {
      var _ = BoundedCodec.tryEncode(service().replies(), one, BoundedCodec.ANSWER_BYTES);
    }
    boolean hasFailed = ApplyFailure.failureOf(one) != null;
    boolean hasOtherFailed = ApplyFailure.failureOf(other) != null;
    if (hasFailed && hasOtherFailed) {
      return Optional.empty();
    } else if (one == null || other == null || hasFailed || hasOtherFailed) {
      return Objects.equals(one, other)
          ? Optional.empty()
          : Optional.of("the result is " + one + " and " + other);
    }
    return types.results().difference(one, other).map(it -> "in the result, " + it);
  }

  private Optional<String> difference(ServedMachine<S, C, R> other) {
    if (types.tables() != null && machine().digest() == other.machine().digest()) {
      return Optional.empty();
    }
    return types.state().difference(runner().state(), other.runner().state());
  }

  private ServedMachine<S, C, R> twin() {
    if (twin == null || stepsLeft < 0) {
      ReplicaMachine<S, C, R> fresh = machines.get();
      MachineAccess.of(fresh).observe(types, this::onEvent);
      ServedMachine<S, C, R> served = new ServedMachine<>(fresh, types);
      try {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        snapshot().writeTo(bytes);
        served.restore(new ByteArrayInputStream(bytes.toByteArray()));
        used.restore(new ByteArrayInputStream(bytes.toByteArray()));
      } catch (IOException e) {
        throw new IllegalStateException("a snapshot cannot be restored: " + e.getMessage(), e);
      }
      compareIndexes(fresh);
      tables().ifPresent(own -> List.of(served, used).forEach(own::shareLevelWith));
      twin = served;
      stepsLeft = types.state().size(served.runner().state(), Long.MAX_VALUE) / ENTRIES_PER_STEP;
    }
    return twin;
  }

  /** A restore has just built the indexes of the other machine from the rows of this one. */
  private void compareIndexes(ReplicaMachine<S, C, R> restored) {
    if (machine() instanceof TableMachine<S, C, R> own
        && restored instanceof TableMachine<S, C, R> other) {
      Transactions.of(own)
          .store()
          .indexUnlike(Transactions.of(other).store())
          .ifPresent(it -> report(it + " would differ after a restart" + INDEX_CAUSES));
    }
  }

  /** Returns the frames of an exception up to the first one of the library. */
  private static String placeOf(Throwable thrown) {
    Throwable first = thrown.getStackTrace().length == 0 ? thrown.getCause() : thrown;
    return Stream.ofNullable(first)
        .flatMap(it -> Stream.of(it.getStackTrace()))
        .takeWhile(it -> !RUNNERS.contains(it.getClassName()))
        .limit(MAX_FRAMES)
        .map(it -> "\n\tat " + it)
        .collect(Collectors.joining());
  }

  private static void awaitNextMillisecond() {
    long now = System.currentTimeMillis();
    while (System.currentTimeMillis() == now) {
      LockSupport.parkNanos(200_000);
    }
  }

  private void report(String found) {
    problem.compareAndSet(null, found);
  }

  private RefusedException refusal() {
    return new RefusedException(String.valueOf(problem.get())).withCode(TestCluster.CHECK_FAILED);
  }

  /** Keeps the node from stopping with a worse message. */
  @Override
  public long ownDigest() {
    return problem.get() == null ? super.ownDigest() : NO_DIGEST;
  }

  @Override
  public void restore(InputStream in) throws IOException {
    twin = null;
    super.restore(in);
  }

  @Override
  public int newestCommandVersion() {
    return Math.min(maxVersion, super.newestCommandVersion());
  }
}
