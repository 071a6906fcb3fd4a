package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.watch.Feed;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@SuppressWarnings({"ArrayRecordComponent", "NonApiType"}) // a state that apply changes in place
class CborSnapshotsTest {

  record S(TreeMap<String, List<String>> a, long[] b, byte[] c, StringBuilder d) {}

  record Plain(List<String> list, Set<String> set, Map<String, List<String>> map) {}

  record Texts(List<String> texts, String last) {}

  @StoredName("Texts")
  @RemovedComponents("texts")
  record Last(String last) {}

  private static final CborSnapshots<Texts> TEXTS = CborSnapshots.of(Texts.class);
  private static final CborSnapshots<S> STATES =
      CborSnapshots.of(
          S.class,
          Converter.of(
              StringBuilder.class, String.class, StringBuilder::toString, StringBuilder::new));

  private static byte[] bytes(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshot.writeTo(out);
    return out.toByteArray();
  }

  @Test
  void holdsTheStateAsItWasCaptured() throws IOException {
    List<String> inner = new ArrayList<>(List.of("x"));
    S live =
        new S(
            new TreeMap<>(Map.of("k", inner)),
            new long[] {1},
            new byte[] {2},
            new StringBuilder("3"));

    Snapshot snapshot = STATES.capture(live);
    inner.add("y");
    live.a().put("l", inner);
    live.b()[0]++;
    live.c()[0]++;
    live.d().append('4');

    S restored = STATES.restore(new ByteArrayInputStream(bytes(snapshot)));
    assertThat(restored.a()).isEqualTo(Map.of("k", List.of("x")));
    assertThat(restored.b()).containsExactly(1);
    assertThat(restored.c()).containsExactly(2);
    assertThat(restored.d().toString()).isEqualTo("3");
  }

  private static Plain restored(Plain state) throws IOException {
    CborSnapshots<Plain> snapshots = CborSnapshots.of(Plain.class);
    return snapshots.restore(new ByteArrayInputStream(bytes(snapshots.capture(state))));
  }

  @Test
  void restoresMutableCollectionsInAFixedOrder() throws IOException {
    Plain state =
        restored(
            new Plain(List.of("z"), Set.of("z", "b"), Map.of("z", List.of(), "b", List.of("1"))));

    state.list().add("a");
    state.set().add("a");
    state.map().values().forEach(inner -> inner.add("2"));
    state.map().put("a", List.of());

    assertThat(state).hasToString("Plain[list=[z, a], set=[b, z, a], map={b=[1, 2], z=[2], a=[]}]");
  }

  @Test
  void restoresEmptyCollectionsAsMutableAndDoesNotShareThem() throws IOException {
    Plain empty = new Plain(List.of(), Set.of(), Map.of());
    CborSnapshots<Plain> snapshots = CborSnapshots.of(Plain.class);
    byte[] bytes = bytes(snapshots.capture(empty));
    Plain first = snapshots.restore(new ByteArrayInputStream(bytes));

    first.list().add("a");
    first.set().add("a");
    first.map().put("a", List.of());

    assertThat(snapshots.restore(new ByteArrayInputStream(bytes))).isEqualTo(empty);
  }

  @Test
  void hasTheBytesOfTheCodecWhereverTheBuffersEnd() throws IOException {
    for (int length = 8150; length < 8200; length++) {
      Texts texts =
          new Texts(List.of("a".repeat(length), "b".repeat(40_000), ""), "c".repeat(length));

      byte[] bytes = bytes(TEXTS.capture(texts));

      assertThat(Arrays.equals(bytes, CborCodec.of(Texts.class).encode(texts))).isTrue();
      assertThat(TEXTS.restore(new ByteArrayInputStream(bytes))).isEqualTo(texts);
      assertThat(CborSnapshots.of(Last.class).restore(new ByteArrayInputStream(bytes)))
          .isEqualTo(new Last(texts.last()));
    }
  }

  /** The snapshot would have 10 GB. */
  @Test
  void writesWhileItEncodesAndPassesOnTheFailureOfTheStream() {
    IOException full = new IOException("the disk is full");
    OutputStream failing =
        new OutputStream() {
          @Override
          public void write(int each) throws IOException {
            throw full;
          }
        };
    Snapshot snapshot =
        TEXTS.capture(new Texts(Collections.nCopies(10_000, "a".repeat(1 << 20)), ""));

    assertThatThrownBy(() -> snapshot.writeTo(failing)).isSameAs(full);
  }

  @Test
  void refusesEveryTruncation() throws IOException {
    byte[] whole = bytes(TEXTS.capture(new Texts(List.of("a", "bc"), "d")));
    for (int size = 0; size < whole.length; size++) {
      ByteArrayInputStream in = new ByteArrayInputStream(Arrays.copyOf(whole, size));
      assertThatThrownBy(() -> TEXTS.restore(in))
          .isInstanceOf(IOException.class)
          .hasMessageStartingWith("cannot restore Texts");
    }
  }

  /** A map, an array, a byte string and a text that each claim a length of 2^30. */
  @ParameterizedTest
  @ValueSource(strings = {"61ba", "629a", "635a", "647a"})
  void doesNotBelieveALength(String field) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    byte[] start = HexFormat.of().parseHex("826153a161" + field + "40000000");
    ByteArrayInputStream in = new ByteArrayInputStream(Arrays.copyOf(start, 20_000));
    long before = threads.getCurrentThreadAllocatedBytes();

    assertThatThrownBy(() -> STATES.restore(in))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("field S.");

    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(64L << 20);
  }

  record Timed(String name, Timers<String> expiry, Tokens ids) {}

  @StoredName("Timed")
  record Untimed(String name) {}

  record Watched(Feed<String> feed) {}

  private static final CborSnapshots<Timed> TIMED = CborSnapshots.of(Timed.class);

  private static Timed timed() {
    Timed state = new Timed("n", new Timers<>(), new Tokens());
    state.expiry().schedule("b", 1);
    state.expiry().schedule("a", 2);
    state.ids().next(new Moment(1, 0, 1), 7);
    return state;
  }

  @Test
  void storesTimersAndTokensAsTheyWereCaptured() throws IOException {
    Timed live = timed();
    Snapshot snapshot = TIMED.capture(live);
    live.expiry().cancel("b");
    live.ids().next(new Moment(2, 0, 1));

    byte[] bytes = bytes(snapshot);
    Timed restored = TIMED.restore(new ByteArrayInputStream(bytes));

    assertThat(HexFormat.of().formatHex(bytes))
        .isEqualTo("826554696d6564a36369647307646e616d65616e66657870697279a2616102616201");
    assertThat(restored).isEqualTo(timed()).hasSameHashCodeAs(timed());
    assertThat(restored.expiry()).isNotEqualTo(live.expiry());
    assertThat(restored.ids()).isNotEqualTo(live.ids());
    assertThat(restored.expiry().pollDue(new Moment(2, 2, 1))).contains("b");
    assertThat(restored.ids().next(new Moment(2, 0, 1))).isEqualTo(8);
  }

  @Test
  void leavesOutUnusedTimersAndTokensSoThatARecordCanGainThem() throws IOException {
    Timed unused = new Timed("n", new Timers<>(), new Tokens());
    byte[] older = bytes(CborSnapshots.of(Untimed.class).capture(new Untimed("n")));

    Timed first = TIMED.restore(new ByteArrayInputStream(older));
    first.expiry().schedule("a", 1);
    first.ids().next(new Moment(1, 0, 1));

    assertThat(TIMED.restore(new ByteArrayInputStream(older))).isEqualTo(unused);
    assertThat(bytes(TIMED.capture(unused))).isEqualTo(older);
  }

  @Test
  void refusesAFeedAndSaysWhereItBelongs() {
    assertThatThrownBy(() -> CborSnapshots.of(Watched.class))
        .hasMessageContainingAll("Watched.feed", "beside the record");
  }

  @StoredName("Texts")
  record Longer(String last, Optional<String> longerThanAllThatFollows) {}

  @Test
  void leavesWhatFollowsAStateInTheStream() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Texts large = new Texts(Collections.nCopies(9000, ""), "c".repeat(9000));
    TEXTS.capture(large).writeTo(out);
    TEXTS.capture(large).writeTo(out);
    TEXTS.capture(new Texts(List.of(), "")).writeTo(out);
    TIMED.capture(timed()).writeTo(out);
    TIMED.capture(new Timed("", new Timers<>(), new Tokens())).writeTo(out);
    timed().expiry().snapshot(Codec.strings()).writeTo(out);
    ByteArrayInputStream in = new ByteArrayInputStream(out.toByteArray());

    assertThat(TEXTS.restore(in)).isEqualTo(large);
    assertThat(CborSnapshots.of(Last.class).restore(in).last()).isEqualTo(large.last());
    assertThat(CborSnapshots.of(Longer.class).restore(in).last()).isEmpty();
    assertThat(TIMED.restore(in)).isEqualTo(timed());
    assertThat(TIMED.restore(in).name()).isEmpty();
    Timers<String> after = new Timers<>();
    after.restore(in, Codec.strings());
    assertThat(after).isEqualTo(timed().expiry());
  }
}
