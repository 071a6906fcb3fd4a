package io.github.multipaxos.table.store;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;

/** Rules SV7 and SV8. */
class KeyRowsTest {

  record State(Tokens unused) {}

  private static final Schema<State> SCHEMA =
      Store.schemaOf(State.class, List.of(KeyRows.Tables.class), new Converter<?>[0]);

  private final Random random = new Random(1);
  private final Store<State> store = Stores.of(SCHEMA);
  private final Store<State> other = Stores.of(SCHEMA);
  private final KeyRows keys = new KeyRows(store);
  private final KeyRows others = new KeyRows(other);

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  private static byte[] snapshotOf(Store<State> store) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    store.snapshot().writeTo(bytes);
    return bytes.toByteArray();
  }

  @Test
  void keepsEachUseUntilItsDeadlineAndARestoredReplicaRemovesTheSameKeys() throws IOException {
    Map<UUID, Long> deadlines = new HashMap<>();
    Map<UUID, Use> uses = new HashMap<>();
    long now = 0;

    for (int step = 1; step <= 12_000; step++) {
      now += step % 4000 == 0 ? 3000 : random.nextInt(2);
      keys.expire(now);
      others.expire(now);
      UUID key = new UUID(random.nextInt(3000), -1);
      Use found = keys.find(key, now);
      if (deadlines.getOrDefault(key, 0L) > now) {
        assertThat(found).isNotNull();
        assertThat(found.command()).isEqualTo(uses.get(key).command());
        assertThat(found.code()).isEqualTo(uses.get(key).code());
        assertThat(found.reply()).isEqualTo(uses.get(key).reply());
      } else {
        assertThat(found).isNull();
        int length = List.of(-1, 0, 1, 21, 40, 200, 255, 256).get(random.nextInt(8));
        String code = "C".repeat(List.of(0, 0, 7, 64).get(random.nextInt(4)));
        uses.put(
            key, new Use(bytes(KeyRows.COMMAND_BYTES), code, length < 0 ? null : bytes(length)));
        deadlines.put(key, now + List.of(1, 300, 1500, 61_300).get(random.nextInt(31) / 10));
        keys.add(key, deadlines.get(key), uses.get(key));
        others.add(key, deadlines.get(key), uses.get(key));
      }
      assertThat(other.digest()).isEqualTo(store.digest());
      if (step % 2500 == 0) {
        keys.eraseReplies();
        others.eraseReplies();
        uses.replaceAll((any, it) -> new Use(it.command(), it.code(), null));
      } else if (step % 1333 == 0) {
        assertThat(snapshotOf(other)).isEqualTo(snapshotOf(store));
        other.restore(new ByteArrayInputStream(snapshotOf(store)));
      }
    }

    while (keys.nextDeadlineMillis() != Timers.NONE) {
      keys.expire(keys.nextDeadlineMillis());
    }
    assertThat(store.heapBytes()).isZero();
  }

  @Test
  void placesAKeyAsTheWriterOfAnOlderSnapshotDoes() throws IOException {
    Use use = new Use(bytes(KeyRows.COMMAND_BYTES), "", bytes(5));
    for (int i = 0; i < 200; i++) {
      others.add(new UUID(0, i), 500, use);
      if (i < 70) {
        keys.add(new UUID(0, i), 500, use);
      }
    }

    other.restore(new ByteArrayInputStream(snapshotOf(store)));
    keys.add(new UUID(1, 0), 500, use);
    others.add(new UUID(1, 0), 500, use);

    assertThat(snapshotOf(other)).isEqualTo(snapshotOf(store));
  }

  @Test
  void countsOnlyTheKeyItsDeadlineAndItsCommandInTheDigest() {
    UUID one = new UUID(0, 1);
    UUID two = new UUID(0, 2);
    byte[] command = bytes(KeyRows.COMMAND_BYTES);

    keys.add(one, 500, new Use(command, "", bytes(300)));
    keys.add(two, 500, new Use(command, "", bytes(3)));
    others.add(two, 500, new Use(command, "CODE", null));
    others.add(one, 500, new Use(command, "", bytes(9)));

    assertThat(other.digest()).isEqualTo(store.digest());
    assertThat(other.keys()).isEqualTo(store.keys()).hasSize(2);
    others.add(one, 501, new Use(command, "", null));
    assertThat(other.digest()).isNotEqualTo(store.digest());
    others.add(one, 500, new Use(bytes(KeyRows.COMMAND_BYTES), "", null));
    assertThat(other.digest()).isNotEqualTo(store.digest());
  }

  @Test
  void removesABoundedNumberOfKeysAtATime() {
    for (int i = 0; i < 1200; i++) {
      keys.add(new UUID(0, i), 999, new Use(bytes(KeyRows.COMMAND_BYTES), "", null));
    }

    keys.expire(999);
    assertThat(store.statistics().tables().toString()).contains("paxos:used: 1200 rows");
    keys.expire(1001);
    assertThat(store.statistics().tables().toString()).contains("paxos:used: 1136 rows");
    assertThat(keys.nextDeadlineMillis()).isEqualTo(2000);
    keys.expire(2000);
    assertThat(store.statistics().tables().toString()).contains("paxos:used: 112 rows");
  }
}
