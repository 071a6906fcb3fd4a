package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.client.RefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.AbstractList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class TestClusterTest {

  record State(
      Map<String, String> values,
      TreeSet<String> sorted,
      Timers<String> timers,
      List<Set<String>> sets) {}

  /** Makes the mistake that the command names. */
  static class Careless extends RecordMachine<State, String, Integer> {
    private transient int calls;

    Careless() {
      super(new State(Map.of(), new TreeSet<>(), new Timers<>(), List.of()));
    }

    @Override
    public Integer apply(String command, Moment at) {
      calls++;
      Map<String, String> values = state().values();
      switch (command) {
        case "clock" -> values.put("when", Long.toString(System.currentTimeMillis()));
        case "random" -> values.put("id", UUID.randomUUID().toString());
        case "field" -> {
          return calls;
        }
        case "late refusal" -> {
          values.put("half", "done");
          throw new RefusedException("no");
        }
        case "event" -> publish("key", UUID.randomUUID().toString());
        case "event type" -> publish("key", 5);
        case "checked" -> Careless.<RuntimeException>sneak(new IOException("a disk"));
        case "throw" -> throw new IllegalStateException("a bug");
        case "comparator" ->
            setState(
                new State(
                    values,
                    new TreeSet<>(Comparator.reverseOrder()),
                    state().timers(),
                    state().sets()));
        case "salted" -> state().sets().add(Set.of("a", "b"));
        case "shared" -> state().sets().addAll(Collections.nCopies(2, new LinkedHashSet<>()));
        case "timer" -> state().timers().schedule("tea", at.timeMillis() + 3_600_000);
        default -> values.put(command, command);
      }
      return values.size();
    }

    /** Throws a checked exception, as Kotlin may. */
    @SuppressWarnings("unchecked")
    private static <E extends Exception> void sneak(Exception thrown) throws E {
      throw (E) thrown;
    }

    @Override
    public long nextDeadlineMillis() {
      return state().timers().nextDeadlineMillis();
    }

    @Override
    public void onTime(Moment at) {
      state().timers().pollDue(at).ifPresent(it -> state().sorted().add(it));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "clock, replicas differ after clock, when",
    "random, replicas differ after random, id",
    "field, replicas differ after field, in the result",
    "late refusal, late refusal was refused after a change, half",
    "event, replicas differ after event, the events differ",
    "event type, event type would stop, eventType()",
    "salted, after salted, State.sets[*] has an order",
    "shared, after shared, State.sets[*] is the same object",
    "throw, a bug, Careless.apply(TestClusterTest.java",
    "checked, a disk, only a RefusedException",
    "comparator, comparator, sorted"
  })
  void findsAMistakeWithItsCommandAndPath(String command, String what, String where) {
    var cluster = TestCluster.start(Careless::new);
    try {
      assertThat(cluster.propose("first").join()).isEqualTo(1);

      assertThatThrownBy(() -> cluster.propose(command).join())
          .hasMessageContainingAll(what, where);
    } finally {
      assertThatThrownBy(cluster::close)
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining(what);
    }
  }

  @Test
  void findsAFieldThatKeepsAPartOfTheStateThroughARestore() {
    class Caching extends Careless {
      private transient Map<String, String> values;

      @Override
      public Integer apply(String command, Moment at) {
        values = values == null ? state().values() : values;
        values.put(command, command);
        return 0;
      }
    }
    var cluster = TestCluster.start(Caching::new);
    try {
      cluster.propose("first").join();

      assertThatThrownBy(() -> cluster.propose("second").join())
          .hasMessageContainingAll("after second", "a field outside the state");
    } finally {
      assertThatThrownBy(cluster::close).isInstanceOf(AssertionError.class);
    }
  }

  @Test
  void usesTheNewestCommandVersion() {
    class Newer extends Careless {
      @Override
      public int newestCommandVersion() {
        return 2;
      }

      @Override
      public Integer apply(String command, Moment at) {
        return at.commandVersion();
      }
    }
    try (var cluster = TestCluster.start(Newer::new)) {
      assertThat(cluster.replica(3).node().commandVersion()).isEqualTo(2);
      assertThat(cluster.propose("first").join()).isEqualTo(2);
    }
  }

  @Test
  void findsAChangeInAQuery() {
    var cluster = TestCluster.start(Careless::new);
    try {
      assertThatThrownBy(() -> cluster.read(it -> it.values().put("seen", "yes")).join())
          .hasMessageContainingAll("a query has changed the state", "seen");
    } finally {
      assertThatThrownBy(cluster::close).isInstanceOf(AssertionError.class);
    }
  }

  @Test
  void findsAnInitialStateThatDiffers() {
    record Born(long millis) {}
    class Dated extends RecordMachine<Born, String, String> {
      Dated() {
        super(new Born(System.currentTimeMillis()));
      }

      @Override
      public String apply(String command, Moment at) {
        return command;
      }
    }

    assertThatThrownBy(() -> TestCluster.start(Dated::new).close())
        .hasMessageContainingAll("replicas differ in their initial state", "Born.millis");
  }

  /** A class that no replica can copy. */
  static final class Report {
    final Object content;

    Report(Object content) {
      this.content = content;
    }
  }

  static Stream<Function<State, Object>> escapes() {
    return Stream.of(
        it -> new Report(it.values()),
        it -> new Report(it.values().keySet()),
        it -> new Report(it),
        it -> List.of(new Report(Optional.of(it.values().values()))));
  }

  @ParameterizedTest
  @MethodSource("escapes")
  void findsLiveStateInAClassThatIsNotCopied(Function<State, Object> query) {
    var cluster = TestCluster.start(Careless::new);
    try {
      cluster.propose("first").join();
      assertThat(cluster.read(it -> new Report(Map.copyOf(it.values()))).join().content)
          .isEqualTo(Map.of("first", "first"));

      cluster.propose("second").join();
      cluster.read(query).join();
      cluster.propose("second").join(); // changes nothing

      assertThatThrownBy(() -> cluster.propose("third").join())
          .hasMessageContainingAll("Report.content of an earlier result", "Return a record");
    } finally {
      assertThatThrownBy(cluster::close).isInstanceOf(AssertionError.class);
    }
  }

  @Test
  void passesClassesWithCollectionsThatCannotBeListed() {
    List<Integer> broken =
        new AbstractList<>() {
          @Override
          public Integer get(int index) {
            throw new UnsupportedOperationException();
          }

          @Override
          public int size() {
            return 1;
          }
        };
    try (var cluster = TestCluster.start(Careless::new)) {
      cluster.read(it -> new Report(broken)).join();
      cluster.read(it -> new Report(Collections.nCopies(Integer.MAX_VALUE, 1))).join();

      assertThat(cluster.propose("first").join()).isEqualTo(1);
    }
  }

  @Test
  void aTimerWithoutADeadlineStaysAsleepAsInProduction() {
    class Sleepy extends Careless {
      @Override
      public long nextDeadlineMillis() {
        return Timers.NONE;
      }
    }
    try (var cluster = TestCluster.start(Sleepy::new)) {
      cluster.propose("timer").join();

      cluster.advanceTime(Duration.ofHours(2));

      assertThat(cluster.read(State::sorted).join()).isEmpty();
    }
  }

  @Test
  void aDeadlineThatNobodyPollsFails() {
    class Deaf extends Careless {
      @Override
      public void onTime(Moment at) {}
    }
    try (var cluster = TestCluster.start(Deaf::new)) {
      cluster.propose("timer").join();

      assertThatThrownBy(() -> cluster.advanceTime(Duration.ofHours(2)))
          .hasMessageContaining("override onTime()");
    }
  }

  @Test
  void passesACorrectMachineThroughFailuresAndTime() {
    try (var cluster = TestCluster.start(Careless::new)) {
      cluster.propose("timer").join();
      for (String key : List.of("pear", "apple", "fig")) {
        cluster.propose(key).join();
      }
      cluster.kill(1);
      assertThat(cluster.read(State::sorted).join()).isEmpty();

      cluster.advanceTime(Duration.ofHours(2));
      cluster.restart(1);

      State state = cluster.read(it -> it).join();
      assertThat(state.sorted()).containsExactly("tea");
      assertThat(state.values().keySet()).containsExactly("pear", "apple", "fig");
    }
  }
}
