package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.codec.cbor.CborState;
import io.github.multipaxos.replica.run.StateWarnings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.WeakHashMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Builds states from the collections of the JDK, their views and wrappers, some of them in several
 * places. Each state behaves alike after a restart, or was warned of before it.
 */
@SuppressWarnings("JdkObsolete") // applications use these classes too
class RandomStatesTest {

  private static final int SEEDS = 20_000 / Integer.getInteger("tests.oneIn", 1);
  private static final CborState<State> TYPE = CborState.of(State.class);

  record State(
      List<List<Integer>> lists,
      List<Set<Integer>> sets,
      List<Queue<Integer>> queues,
      List<Map<Integer, Integer>> maps) {

    List<Object> all() {
      List<Object> all = new ArrayList<>(lists);
      List.of(sets, queues, maps).forEach(all::addAll);
      return all;
    }

    @SuppressWarnings("unchecked") // every collection here has integers
    void add(Object collection) {
      switch (collection) {
        case List<?> _ -> lists.add((List<Integer>) collection);
        case Set<?> _ -> sets.add((Set<Integer>) collection);
        case Queue<?> _ -> queues.add((Queue<Integer>) collection);
        default -> maps.add((Map<Integer, Integer>) collection);
      }
    }
  }

  private static final class Evicting extends LinkedHashMap<Integer, Integer> {
    private static final long serialVersionUID = 1;

    @Override
    protected boolean removeEldestEntry(Map.Entry<Integer, Integer> eldest) {
      return size() > 3;
    }
  }

  private static final List<Supplier<Object>> PLAIN =
      List.of(ArrayList::new, LinkedHashSet::new, ArrayDeque::new, LinkedHashMap::new);

  private static final List<Supplier<Object>> OTHERS =
      List.of(
          LinkedList::new,
          Vector::new,
          CopyOnWriteArrayList::new,
          HashSet::new,
          TreeSet::new,
          CopyOnWriteArraySet::new,
          ConcurrentHashMap::newKeySet,
          () -> Collections.newSetFromMap(new LinkedHashMap<>()),
          () -> Collections.newSetFromMap(new HashMap<>()),
          PriorityQueue::new,
          ConcurrentLinkedQueue::new,
          LinkedBlockingDeque::new,
          () -> new ArrayBlockingQueue<>(4),
          HashMap::new,
          Hashtable::new,
          WeakHashMap::new,
          IdentityHashMap::new,
          TreeMap::new,
          ConcurrentHashMap::new,
          ConcurrentSkipListMap::new,
          () -> new LinkedHashMap<>(4, 1, true),
          Evicting::new);

  @SuppressWarnings("unchecked") // every collection here has integers
  private static Object around(Object inner, Random random) {
    return switch (inner) {
      case List<?> _ ->
          oneOf(
              (List<Integer>) inner,
              random,
              List.of(
                  Collections::unmodifiableList,
                  Collections::synchronizedList,
                  it -> Collections.checkedList(it, Integer.class),
                  it -> it.subList(0, it.size() / 2),
                  List::copyOf,
                  ArrayList::new));
      case Set<?> _ ->
          oneOf(
              (Set<Integer>) inner,
              random,
              List.of(Collections::unmodifiableSet, Collections::synchronizedSet, Set::copyOf));
      case Queue<?> _ ->
          oneOf(
              (Queue<Integer>) inner,
              random,
              List.of(
                  it -> Collections.checkedQueue(it, Integer.class),
                  it -> it instanceof Deque<Integer> deque ? Collections.asLifoQueue(deque) : it));
      case null, default ->
          oneOf(
              (Map<Integer, Integer>) inner,
              random,
              List.of(
                  Collections::unmodifiableMap,
                  Collections::synchronizedMap,
                  it -> Collections.checkedMap(it, Integer.class, Integer.class),
                  it ->
                      it instanceof TreeMap<Integer, Integer> sorted ? sorted.descendingMap() : it,
                  Map::keySet,
                  Map::copyOf));
    };
  }

  private static <T> Object oneOf(T inner, Random random, List<Function<T, Object>> ways) {
    return ways.get(random.nextInt(ways.size())).apply(inner);
  }

  private static State randomState(Random random) {
    State state =
        new State(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (int left = 1 + random.nextInt(2); left > 0; left--) {
      List<Supplier<Object>> kinds = random.nextInt(3) == 0 ? OTHERS : PLAIN;
      Object inner = kinds.get(random.nextInt(kinds.size())).get();
      for (int elements = random.nextInt(4); elements > 0; elements--) {
        var _ = use(inner, 0, random.nextInt(100));
      }
      for (int places = random.nextInt(3) == 0 ? 2 : 1; places > 0; places--) {
        Object outer = inner;
        for (int layers = random.nextInt(3); layers > 0; layers--) {
          outer = around(outer, random);
        }
        state.add(outer);
      }
    }
    return state;
  }

  /** Adds, looks up or removes a number, and returns the answer. */
  @SuppressWarnings("unchecked") // every collection here has integers
  private static String use(Object target, int operation, Integer number) {
    if (target instanceof Map) {
      Map<Integer, Integer> map = (Map<Integer, Integer>) target;
      Integer first = map.keySet().stream().findFirst().orElse(number);
      return ""
          + (operation == 0
              ? map.put(number, 1)
              : operation == 1 ? map.get(first) : map.remove(first));
    }
    Collection<Integer> values = (Collection<Integer>) target;
    Integer first = values.stream().findFirst().orElse(number);
    return ""
        + (operation == 0
            ? values.add(number)
            : operation == 1 ? values.contains(first) : values.remove(first));
  }

  private static boolean behaveAlike(State live, State restored, Random random) {
    for (int step = 0; step < 30; step++) {
      int place = random.nextInt(live.all().size());
      int operation = Math.max(0, random.nextInt(5) - 2);
      int number = random.nextInt(100);
      try {
        String answer = use(live.all().get(place), operation, number);
        if (!answer.equals(use(restored.all().get(place), operation, number))
            || TYPE.difference(live, restored).isPresent()) {
          return false;
        }
      } catch (UnsupportedOperationException e) {
        // The manual forbids to change a read-only collection, and TestCluster reports it.
      } catch (RuntimeException e) {
        return false;
      }
    }
    return true;
  }

  @Test
  void behaveAlikeAfterARestartOrAreWarnedOf() throws IOException {
    int quiet = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(new Random(seed).nextLong());
      State live = randomState(random);
      StateWarnings warnings = new StateWarnings(line -> {});
      try {
        warnings.checkLive(TYPE, live);
        warnings.onReadBack(TYPE.sample(live).readBack());
      } catch (IllegalArgumentException e) {
        warnings.onUnrestorable(e);
      }
      if (warnings.all().isEmpty()) {
        quiet++;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        TYPE.capture(live).writeTo(bytes);
        State restored = TYPE.restore(new ByteArrayInputStream(bytes.toByteArray()));

        assertThat(behaveAlike(live, restored, random))
            .as("seed %d: %s", seed, live.all().stream().map(Object::getClass).toList())
            .isTrue();
      }
    }

    assertThat(quiet).as("states without a warning").isBetween(SEEDS / 4, 3 * SEEDS / 4);
  }
}
