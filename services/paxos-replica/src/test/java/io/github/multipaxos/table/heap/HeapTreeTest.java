package io.github.multipaxos.table.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.table.format.KeyRange;
import io.github.multipaxos.table.format.Keys;
import io.github.multipaxos.table.tree.Tree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares trees with narrow nodes with a {@code TreeMap}. */
class HeapTreeTest {

  private record Pair(String text, long number) {}

  private record Kept(Tree tree, NavigableMap<Object, byte[]> rows) {}

  private static final List<String> TEXTS =
      List.of(
          "",
          "a",
          "a\0",
          "a medium prefix",
          "a medium prefiy",
          "a medium 1",
          "a medium 2",
          "a long common prefix ",
          "a long common prefix \uD83D",
          "\uFFFF");

  private final ThreadLocal<Boolean> isUndoing = ThreadLocal.withInitial(() -> false);
  private final Keys order =
      new Keys(
          Pair.class,
          List.of(
              new Keys.Part(it -> read(it).text, new Keys(String.class)),
              new Keys.Part(it -> read(it).number, new Keys(Long.class))));
  private final NavigableMap<Object, byte[]> model = new TreeMap<>(order);

  private Pair read(Object key) {
    if (isUndoing.get()) {
      throw new AssertionError("an undo has run the code of a key");
    }
    return (Pair) key;
  }

  private static Pair key(Random random) {
    return new Pair(
        TEXTS.get(random.nextInt(TEXTS.size())),
        (random.nextInt(40) - 20L) << (29 * random.nextInt(3)));
  }

  /** Values are arrays, so the entries are equal only if they have the very same value. */
  private static List<Map.Entry<Object, byte[]>> rowsOf(Tree.Cursor cursor) {
    List<Map.Entry<Object, byte[]>> rows = new ArrayList<>();
    while (cursor.advance()) {
      rows.add(Map.entry(cursor.key(), cursor.value()));
    }
    return rows;
  }

  @SuppressWarnings("ReferenceEquality") // The identity is the subject.
  private static void assertHas(Tree tree, NavigableMap<Object, byte[]> rows) {
    assertThat(rowsOf(tree.scan(KeyRange.ALL, false))).isEqualTo(List.copyOf(rows.entrySet()));
    assertThat(rows.entrySet()).allMatch(it -> tree.find(it.getKey()).found() == it.getValue());
  }

  /** Checks that no node is sparse or keeps a removed key, and returns the first key. */
  private static Object assertShape(Node node, int least, int most) {
    assertThat(node.width()).isBetween(least, most);
    Object first = node.isLeaf() && node.width() > 0 ? node.keys().get(0) : null;
    for (int i = 0; !node.isLeaf() && i < node.width(); i++) {
      Object below = assertShape(node.child(i), Math.max(2, most / 4), most);
      assertThat(node.ends()[i] - node.rowsBefore(i)).isEqualTo(node.child(i).size());
      first = i == 0 ? below : first;
      assertThat(i == 0 ? first : node.keys().get(i - 1)).isSameAs(below);
    }
    return first;
  }

  private void assertLikeModel(HeapTree tree, int width) {
    assertHas(tree, model);
    assertShape(tree.root(), tree.root().isLeaf() ? 0 : 2, width);
  }

  @Test
  void ascendingKeysFillThreeQuartersOfEachLeaf() {
    HeapTree tree = new HeapTree(new Keys(Long.class));
    for (long key = 0; key < 500; key++) {
      tree.set(tree.find(key), new byte[0]);
    }

    assertShape(tree.root(), 2, 32);
    for (int leaf = 0; leaf < tree.root().width() - 1; leaf++) {
      assertThat(tree.root().child(leaf).width()).isEqualTo(24);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 32})
  void findsExpectedKeysAsTheyAreAfterAnyChange(int width) {
    Random random = new Random(width);
    HeapTree tree = new HeapTree(new Keys(Long.class), width, Node.EMPTY);
    NavigableMap<Object, byte[]> rows = new TreeMap<>();
    List<Kept> kept = new ArrayList<>();

    for (int round = 0; round < 1500; round++) {
      List<Long> keys = random.longs(12, 0, 300).boxed().toList();
      tree.expect(keys.toArray());
      for (long key : keys) {
        Tree.Position at = tree.find(key);
        assertThat(at.found()).isSameAs(rows.get(key));
        byte[] value = random.nextInt(20) == 0 ? null : new byte[1];
        tree.set(at, value);
        if (random.nextInt(30) == 0) {
          tree.undo(at);
        } else {
          rows.compute(key, (same, old) -> value);
        }
        if (random.nextInt(300) == 0) {
          kept.add(new Kept(tree.fork(KeyRange.ALL), new TreeMap<>(rows)));
        }
      }
    }

    assertHas(tree, rows);
    kept.forEach(it -> assertHas(it.tree, it.rows));
  }

  private void transact(Tree tree, Random random, boolean grows, Consumer<Kept> keep) {
    Deque<Tree.Position> changed = new ArrayDeque<>();
    for (int step = random.nextInt(12); step > 0; step--) {
      Object key = key(random);
      boolean puts = random.nextInt(10) < (grows ? 8 : 1);
      key = puts ? key : Objects.requireNonNullElse(model.ceilingKey(key), key);
      byte[] value = puts ? new byte[0] : null;
      changed.push(tree.find(key));
      tree.set(changed.peek(), value);
      assertThat(changed.peek().found()).isSameAs(puts ? model.put(key, value) : model.remove(key));
      if (random.nextInt(60) == 0) {
        keep.accept(new Kept(tree.fork(KeyRange.ALL), new TreeMap<>(model)));
      }
    }
    if (random.nextInt(4) == 0) {
      isUndoing.set(true);
      changed.forEach(tree::undo);
      isUndoing.set(false);
      changed.forEach(it -> model.compute(it.key(), (key, now) -> it.found()));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5, 12, 32})
  void actsLikeATreeMapWhileItGrowsAndShrinksAndItsForksKeepTheirRows(int width) {
    Random random = new Random(width);
    HeapTree tree = new HeapTree(order, width, Node.EMPTY);
    List<Kept> kept = new ArrayList<>();

    for (int round = 0; round < 800; round++) {
      transact(tree, random, round % 400 < 220, kept::add);
      if (round % 10 == 0) {
        assertLikeModel(tree, width);
        kept.add(checkRange(tree, random));
      }
    }

    kept.forEach(it -> assertHas(it.tree, it.rows));
  }

  private Kept checkRange(Tree tree, Random random) {
    Pair from = key(random);
    Pair to = key(random);
    boolean isClosed = random.nextBoolean();
    KeyRange range = order.only(from).above(isClosed).and(order.only(to).below(isClosed));
    var rows = new TreeMap<>(new TreeMap<>(model.tailMap(from, isClosed)).headMap(to, isClosed));

    assertThat(tree.count(range)).isEqualTo(rows.size());
    assertThat(rowsOf(tree.scan(range, true)))
        .isEqualTo(List.copyOf(rows.descendingMap().entrySet()));
    assertThat(tree.count(order.startingWith(from.text)))
        .isEqualTo(model.keySet().stream().filter(it -> read(it).text.equals(from.text)).count());
    return new Kept(tree.fork(range), rows);
  }

  @Test
  void otherThreadsReadForksWhileItChanges() {
    Random random = new Random(1);
    HeapTree tree = new HeapTree(order, 4, Node.EMPTY);
    List<CompletableFuture<?>> readers = new ArrayList<>();

    for (int round = 0; round < 600; round++) {
      transact(
          tree,
          random,
          round < 400,
          it -> readers.add(CompletableFuture.runAsync(() -> assertHas(it.tree, it.rows))));
    }

    assertThat(readers).isNotEmpty().allSatisfy(CompletableFuture::join);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4, 5, 8, 9, 17, 65, 3000})
  void loadsRowsInAnyOrder(int size) {
    Random random = new Random(size);
    for (boolean isSorted : List.of(true, false)) {
      model.clear();
      while (model.size() < size) {
        model.put(new Pair(key(random).text, random.nextInt()), new byte[0]);
      }
      List<Object> keys = new ArrayList<>(model.keySet());
      Collections.shuffle(keys.subList(isSorted ? size : size / 4, size), random);
      Tree.Loader loader = new HeapTree(order, 4, Node.EMPTY).loader();

      keys.forEach(it -> loader.add(it, model.get(it)));
      HeapTree tree = (HeapTree) loader.finish(key -> new IllegalStateException());

      assertLikeModel(tree, 4);
      transact(tree, random, false, any -> {});
      assertLikeModel(tree, 4);
    }
  }

  @Test
  void namesAKeyThatIsLoadedTwice() {
    Tree.Loader loader = new HeapTree(new Keys(Long.class)).loader();

    List.of(1L, 7L, 9L, 3L, 7L).forEach(it -> loader.add(it, new byte[0]));

    assertThatThrownBy(() -> loader.finish(key -> new IllegalStateException("twice " + key)))
        .hasMessage("twice 7");
  }
}
