package io.github.multipaxos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.Stateless;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs without faults, so no node restores a snapshot and only the final checks can fail. */
class SnapshotCheckTest {

  enum Defect {
    NONE,
    DISCARDS,
    DROPS_A_FIELD,
    MERGES,
    WRITES_LIVE_STATE,
    WRITES_NOTHING
  }

  /**
   * Has no digest, and its results show nothing. Its bytes depend on the order and the capacity of
   * a hash map, which differ after a restore.
   */
  static final class Switches implements StateMachine<Long, Boolean> {
    private final Defect defect;
    private Map<Long, Long> on = new HashMap<>(1024);
    private long sum;
    private transient boolean isRestored;

    Switches(Defect defect) {
      this.defect = defect;
    }

    @Override
    public Boolean apply(Long key, Moment at) {
      if (on.remove(key) == null) {
        on.put(key, at.slot());
      }
      sum += key;
      return true;
    }

    @Override
    public Snapshot snapshot() {
      Map<Long, Long> copy = new HashMap<>(on.size() + (isRestored ? 0 : 1024));
      copy.putAll(on);
      long captured = sum;
      return switch (defect) {
        case WRITES_NOTHING -> out -> {};
        case WRITES_LIVE_STATE -> out -> write(on, captured, out);
        default -> out -> write(copy, captured, out);
      };
    }

    private static void write(Map<Long, Long> on, long sum, OutputStream out) throws IOException {
      ObjectOutputStream objects = new ObjectOutputStream(out);
      objects.writeObject(on);
      objects.writeLong(sum);
      objects.flush();
    }

    @Override
    @SuppressWarnings("unchecked") // as written
    public void restore(InputStream in) throws IOException {
      if (defect == Defect.DISCARDS || defect == Defect.WRITES_NOTHING) {
        return;
      }
      isRestored = true;
      ObjectInputStream objects = new ObjectInputStream(in);
      if (defect != Defect.MERGES) {
        on = new HashMap<>();
      }
      try {
        on.putAll((Map<Long, Long>) objects.readObject());
      } catch (ClassNotFoundException e) {
        throw new IOException(e);
      }
      sum = defect == Defect.DROPS_A_FIELD ? 0 : objects.readLong();
    }
  }

  /** Keeps its state where fields cannot be compared, and discards its snapshots. */
  static final class Hidden implements StateMachine<Long, Boolean> {
    private final ThreadLocal<Long> last = ThreadLocal.withInitial(() -> 0L);

    @Override
    public Boolean apply(Long key, Moment at) {
      last.set(key);
      return true;
    }

    @Override
    public Snapshot snapshot() {
      byte captured = last.get().byteValue();
      return out -> out.write(captured);
    }

    @Override
    public void restore(InputStream in) {}
  }

  /** Leaves a field out of its snapshots, which only its results show. */
  static final class Forgetful implements StateMachine<Long, Long> {
    private long sum;

    @Override
    public Long apply(Long key, Moment at) {
      sum += key;
      return sum;
    }

    @Override
    public Snapshot snapshot() {
      return out -> out.write(1);
    }

    @Override
    public void restore(InputStream in) {}
  }

  private static <M extends StateMachine<Long, R>, R> Simulation<M, Long, R> of(
      Supplier<M> machine) {
    return Simulation.of(1, machine)
        .commands(Codec.longs(), random -> 17 * random.between(1, 5))
        .faults(Faults.none())
        .duration(Duration.ofSeconds(3));
  }

  private static String failure(Simulation<?, ?, ?> simulation) {
    return simulation.attempt().finding().map(it -> it.failure().getMessage()).orElse("passes");
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, passes",
    "DISCARDS, 'restored into a new state machine, differs from the original in Switches.'",
    "DROPS_A_FIELD, differs from the original in Switches.sum",
    "MERGES, had an older state",
    "WRITES_LIVE_STATE, written after further commands",
    "WRITES_NOTHING, differs from the original in Switches."
  })
  void findsADefectInEverySeed(Defect defect, String words) {
    for (long seed = 1; seed <= 5; seed++) {
      assertThat(failure(of(() -> new Switches(defect)).seed(seed))).contains(words);
    }
  }

  @Test
  void findsByTheBytesThatASnapshotIsDiscarded() {
    assertThat(failure(of(Hidden::new))).contains("gives the initial state");
  }

  @Test
  void findsByTheDigestOrTheResultsThatAFieldIsMissing() {
    assertThat(failure(of(Forgetful::new))).contains("to the later command");
    assertThat(failure(of(Forgetful::new).digest(it -> it.sum))).contains("has the digest 0");
  }

  record Numbered(int number) implements Stateless<Long, Long> {
    @Override
    public Long apply(Long key, Moment at) {
      return key;
    }
  }

  @Test
  void comparesTheNodesOfARunWithoutClients() {
    AtomicInteger made = new AtomicInteger();
    Simulation<Numbered, Long, Long> simulation = of(() -> new Numbered(made.getAndIncrement()));

    assertThat(failure(simulation.digest(Numbered::number).clients(0, Duration.ofSeconds(1))))
        .contains("node 1 has digest 1, the reference 0");
  }

  @Test
  void showsTheWarningsOfTheNodesInAFailure() {
    Simulation<Hidden, Long, Boolean> simulation =
        of(Hidden::new)
            .faults(Faults.none().with(Fault.DISK_FAILURE, 1))
            .duration(Duration.ofSeconds(30));

    assertThat(simulation.attempt().finding().orElseThrow().describe("", ""))
        .containsPattern("the last warnings of the nodes.*\n {4}(WARN|ERROR) ");
  }
}
