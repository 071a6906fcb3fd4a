package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.codec.cbor.Schema;
import io.github.multipaxos.table.store.KeyRows.Use;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules SV7 and SV8. */
class KeyRowsTest {

  record State(Tokens unused) {}

  private static final Schema<State> SCHEMA =
      Store.schemaOf(State.class, List.of(KeyRows.Tables.class), new Converter<?>[0]);

  private final Random random = new Random(1);
  private final Store<State> store = Stores.of(SCHEMA);
  private final Store<State> other = Stores.of(SCHEMA);
  private final KeyRows keys = store.keyRows();
  private final KeyRows others = other.keyRows();
  private boolean isLevel15 = true;
  private long now;

  @BeforeEach
  void followLevel() {
    List.of(store, other).forEach(it -> it.followLevel(() -> isLevel15));
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private byte[] command() {
    return bytes(isLevel15 ? KeyRows.COMMAND_BYTES : KeyRows.COMMAND_BYTES_IN_ROW);
  }

  private void add(KeyRows to, UUID key, long untilMillis, Use use) {
    if (isLevel15) {
      to.add(key, untilMillis, use, now);
    } else {
      to.addWithRow(key, untilMillis, use);
    }
  }

  private void addMany(int first, int end, long untilMillis) {
    for (int i = first; i < end; i++) {
      add(keys, new UUID(i, i), untilMillis, new Use(command(), "", null));
    }
  }

  private int count() {
    return store.sizes().stream()
        .filter(it -> it.place().equals(KeyRows.USED))
        .mapToInt(Store.Size::rows)
        .sum();
  }

  private static byte[] bytesOf(Snapshot snapshot) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    snapshot.writeTo(bytes);
    return bytes.toByteArray();
  }

  private static byte[] snapshotOf(Store<State> store) throws IOException {
    return bytesOf(store.snapshot());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5_700, Integer.MAX_VALUE})
  void keepsEachUseUntilItsDeadlineAndARestoredReplicaRemovesTheSameKeys(int stepOfUpgrade)
      throws IOException {
    Map<UUID, Long> deadlines = new HashMap<>();
    Map<UUID, Use> uses = new HashMap<>();

    for (int step = 1; step <= 12_000; step++) {
      isLevel15 = step >= stepOfUpgrade;
      now += step % 4000 == 0 ? 3000 : random.nextInt(2);
      if (!isLevel15 || step % 500 == 0) {
        keys.expire(now);
        others.expire(now);
      }
      UUID key = new UUID(random.nextInt(1000), random.nextInt(3)); // Some share their hash.
      Use found = keys.find(key, now);
      if (deadlines.getOrDefault(key, 0L) > now) {
        assertThat(List.of(found, others.find(key, now)))
            .allSatisfy(
                it -> {
                  assertThat(it.command()).isEqualTo(uses.get(key).command());
                  assertThat(it.code()).isEqualTo(uses.get(key).code());
                  assertThat(it.reply()).isEqualTo(uses.get(key).reply());
                });
      } else {
        assertThat(found).isNull();
        int length = List.of(-1, 0, 1, 21, 40, 200, 255, 256).get(random.nextInt(8));
        String code = "C".repeat(List.of(0, 0, 7, 64).get(random.nextInt(4)));
        uses.put(key, new Use(command(), code, length < 0 ? null : bytes(length)));
        int longest = 20_000 + random.nextInt(40_000); // more seconds than have an open page
        deadlines.put(key, now + List.of(1, 300, 1500, longest).get(random.nextInt(33) / 10));
        add(keys, key, deadlines.get(key), uses.get(key));
        add(others, key, deadlines.get(key), uses.get(key));
      }
      assertThat(other.digest()).isEqualTo(store.digest());
      if (step % 2500 == 0) {
        keys.eraseReplies();
        others.eraseReplies();
        uses.replaceAll((any, it) -> new Use(it.command(), it.code(), null));
      } else if (step % 1333 == 0) {
        assertThat(snapshotOf(other)).isEqualTo(snapshotOf(store));
        other.restore(new ByteArrayInputStream(snapshotOf(store)));
        assertThat(other.keys()).isEqualTo(store.keys());
      }
    }

    while (keys.nextDeadlineMillis() != Timers.NONE) {
      keys.expire(keys.nextDeadlineMillis());
    }
    assertThat(store.heapBytes()).isZero();
    assertThat(store.digest()).isZero();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void placesAKeyAsTheWriterOfAnOlderSnapshotDoes(boolean isLevel15) throws IOException {
    this.isLevel15 = isLevel15;
    Use use = new Use(command(), "", bytes(5));
    for (int i = 0; i < 200; i++) {
      add(others, new UUID(0, i), 500, use);
      if (i < 70) {
        add(keys, new UUID(0, i), 500, use);
      }
    }

    other.restore(new ByteArrayInputStream(snapshotOf(store)));
    add(keys, new UUID(1, 0), 500, use);
    add(others, new UUID(1, 0), 500, use);

    assertThat(snapshotOf(other)).isEqualTo(snapshotOf(store));
    assertThat(others.find(new UUID(0, 70), 0)).isNull();
  }

  @Test
  void aSnapshotHasTheLastPageAsItWasThen() throws IOException {
    addMany(0, 40, 500);
    long digest = store.digest();
    Snapshot snapshot = store.snapshot();
    addMany(40, 80, 500);

    other.restore(new ByteArrayInputStream(bytesOf(snapshot)));

    assertThat(other.digest()).isEqualTo(digest);
    assertThat(others.find(new UUID(39, 39), 0)).isNotNull();
    assertThat(others.find(new UUID(40, 40), 0)).isNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void countsOnlyTheKeyItsDeadlineAndItsCommandInTheDigest(boolean isLevel15) throws IOException {
    this.isLevel15 = isLevel15;
    UUID one = new UUID(0, 1);
    UUID two = new UUID(0, 2);
    byte[] command = command();
    add(keys, one, 500, new Use(command, "", bytes(300)));
    add(keys, two, 500, new Use(command, "", bytes(3)));
    add(others, two, 500, new Use(command, "CODE", null));
    byte[] before = snapshotOf(other);

    add(others, one, 500, new Use(command, "", bytes(9)));

    assertThat(other.digest()).isEqualTo(store.digest());
    assertThat(other.keys()).isEqualTo(store.keys()).hasSize(2);
    other.restore(new ByteArrayInputStream(before));
    add(others, one, 501, new Use(command, "", null));
    assertThat(other.digest()).isNotEqualTo(store.digest());
    for (int i = 0; i < command.length; i++) {
      byte[] changed = command.clone();
      changed[i]++;
      other.restore(new ByteArrayInputStream(before));
      add(others, one, 500, new Use(changed, "", null));
      assertThat(other.digest()).isNotEqualTo(store.digest());
    }
  }

  @Test
  void belowLevel15ThePagesOfASecondFallDueAMillisecondApart() {
    isLevel15 = false;
    addMany(0, 1200, 999);

    keys.expire(999);
    assertThat(count()).isEqualTo(1200);
    keys.expire(1001);
    assertThat(count()).isEqualTo(1136);
    assertThat(keys.nextDeadlineMillis()).isEqualTo(2000);
    keys.expire(2000);
    assertThat(count()).isEqualTo(112);
  }

  @Test
  void newKeysRemoveTwiceAsManyAndATickABoundedNumber() {
    addMany(0, 9600, 999);
    keys.expire(999);
    assertThat(count()).isEqualTo(9600);

    now = 1000;
    addMany(9600, 9920, 9000);
    assertThat(count()).isEqualTo(9600 + 320 - 640);
    keys.expire(now);
    assertThat(count()).isEqualTo(9600 + 320 - 640 - 8192);
  }

  @Test
  void theIndexCountsAsHeap() {
    addMany(0, 3200, 999);

    assertThat(store.residentSize().rows()).isEqualTo(3200);
    assertThat(store.residentSize().heapBytes()).isBetween(3200 * 16L, 3200 * 17L);
    assertThat(store.heapBytes()).isBetween(3200 * 44L, 3200 * 50L);
  }
}
