package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.watch.Update;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Uses tables and events for the first time in this JVM, at the very end of the stack. Each command
 * leaves one more frame of room, until its call no longer overflows.
 */
@SuppressWarnings("InfiniteRecursion") // that finds the end of the stack
final class Dives extends TableMachine<Dives.State, Dives.Dive, Boolean> {

  enum Use {
    PUT,
    GET,
    PUBLISH,
    SCAN,
    SCHEDULE,
    REMOVE
  }

  record Dive(Use use, int key) {}

  record Row(
      String text,
      Use use,
      List<Long> list,
      Set<String> set,
      Map<String, Double> map,
      Optional<Instant> time,
      LocalDate day,
      BigDecimal price,
      UUID id) {}

  record State(Table<Integer, Row> rows, Deadlines<Integer> timers, Tokens tokens) {}

  private static final int FIRST_USE = -2;

  private static final Row ROW =
      new Row(
          "\u20ac",
          Use.PUT,
          List.of(1L),
          Set.of("a", "b"),
          Map.of("a", 0.5, "b", 1.0),
          Optional.of(Instant.EPOCH),
          LocalDate.EPOCH,
          BigDecimal.TEN,
          new UUID(1, 2));

  // These steer only how deep a run goes, and have no effect on the state.
  private transient int room;
  private transient int runs;

  private Dives() {
    onDue(State::timers, (key, at) -> {});
  }

  @Override
  protected Class<?> eventType() {
    return Row.class;
  }

  @Override
  public Boolean apply(Dive dive, Moment at) {
    if (dive.key == FIRST_USE) {
      climb(dive, at);
      throw new RefusedException("this undoes the attempts");
    }
    return ++runs == 1 ? descend(dive, at) : use(dive, at);
  }

  /** Tries each depth within one run, because a second run would initialize all classes. */
  private void climb(Dive dive, Moment at) {
    try {
      climb(dive, at);
    } catch (VirtualMachineError | BootstrapMethodError | RuntimeException overflowOrItsWrapper) {
      var _ = use(dive, at);
    }
  }

  private boolean descend(Dive dive, Moment at) {
    try {
      return descend(dive, at);
    } catch (StackOverflowError e) {
      if (room-- != 0) {
        throw e;
      }
    }
    return use(dive, at);
  }

  /** Returns whether the state was as it must be. A switch would initialize a class of its own. */
  @SuppressWarnings("IfChainToSwitch")
  private boolean use(Dive dive, Moment at) {
    if (dive.use == Use.PUT) {
      return state().rows().put(dive.key, ROW) == null;
    } else if (dive.use == Use.GET) {
      return state().rows().get(0).id.equals(ROW.id);
    } else if (dive.use == Use.PUBLISH) {
      publish("row", ROW);
      return true;
    } else if (dive.use == Use.SCAN) {
      return state().rows().tailMap(0).entrySet().iterator().next().getKey() == 0;
    } else if (dive.use == Use.SCHEDULE) {
      state().timers().schedule(dive.key, Long.MAX_VALUE - 1);
      return state().tokens().next(at) > 0;
    }
    return state().rows().put(-1, ROW) == null && state().rows().remove(-1) != null;
  }

  public static void main(String[] settings) throws Exception {
    Dives machine = new Dives();
    try (var replica = Replica.start(machine, Depot.settings(settings))) {
      replica.whenReady().get();
      long first = replica.node().details().appliedSlot();
      Map<Use, Integer> commands = new HashMap<>();
      for (Use use : Use.values()) {
        assertThat(Depot.outcome(replica.propose(new Dive(use, FIRST_USE), Duration.ofMinutes(1))))
            .contains("undoes the attempts");
        int count = 0;
        for (int calm = 0; calm < 10; count++) {
          machine.room = count;
          machine.runs = 0;
          assertThat(replica.propose(new Dive(use, count), Duration.ofMinutes(1)).get()).isTrue();
          calm = machine.runs == 1 ? calm + 1 : 0;
        }
        assertThat(count).as("%s has overflowed", use).isGreaterThan(10);
        commands.put(use, count);
      }
      assertThat(replica.read(it -> List.copyOf(it.rows().values())).get())
          .hasSize(commands.get(Use.PUT))
          .containsOnly(ROW);
      List<Object> events = new ArrayList<>();
      var reader = machine.feed().reader("", first, () -> {});
      for (var next = reader.poll(any -> true); next != null; next = reader.poll(any -> true)) {
        if (next instanceof Update.Events<Object> slot) {
          events.addAll(slot.events());
        }
      }
      assertThat(events).hasSize(commands.get(Use.PUBLISH)).containsOnly(ROW);
    }
  }
}
