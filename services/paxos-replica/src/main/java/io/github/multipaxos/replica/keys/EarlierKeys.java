package io.github.multipaxos.replica.keys;

import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.KeyRows;
import io.github.multipaxos.table.store.KeyRows.Use;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.table.store.StoredBytes;
import java.util.Base64;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores idempotency keys below level 13, in three rows each (rule SV7). They stay here until they
 * expire, so an upgrade moves nothing. Used between two calls, by the thread that applies.
 */
public final class EarlierKeys {

  private static final String KEYS = "paxos:keys";
  private static final String CODES = "paxos:codes";
  private static final String REPLIES = "paxos:replies";

  /** So many expired keys are removed before one request, so that none stalls the replica. */
  private static final int EXPIRED_PER_REQUEST = 1000;

  /** An idle cluster removes the keys of so long a time with one tick. */
  private static final long TICK_MILLIS = 1000;

  /**
   * The hidden tables. These names and types are stored. Only the first counts in the digest,
   * because releases may encode results and word refusals differently.
   *
   * @param keys by the SHA-256 of each key, in Base64
   * @param codes for each key, the code of its failure, or an empty text
   * @param replies the encoded results and refusals that are still kept
   */
  record KeyTables(
      @StoredName(KEYS) Table<String, PaxosKeyUse> keys,
      @StoredName(CODES) Table<PaxosKeyExpiry, String> codes,
      @StoredName(REPLIES) Table<PaxosKeyExpiry, byte[]> replies) {}

  /** The deadline of a key, and the SHA-256 of the key with the bytes of its command. */
  record PaxosKeyUse(long untilMillis, Bytes command) {}

  /** Sorts keys in the order in which they expire. */
  record PaxosKeyExpiry(long untilMillis, String key) {}

  private static final Comparator<PaxosKeyExpiry> ORDER =
      Comparator.comparingLong(PaxosKeyExpiry::untilMillis).thenComparing(PaxosKeyExpiry::key);

  private final Store<?> store;
  private final KeyTables tables;

  EarlierKeys(Store<?> store) {
    this.store = store;
    this.tables =
        new KeyTables(
            Objects.requireNonNull(store.table(KEYS)),
            Objects.requireNonNull(store.table(CODES)),
            Objects.requireNonNull(store.table(REPLIES)));
  }

  public static boolean areKeptIn(Store<?> store) {
    return store.table(KEYS) != null;
  }

  private static String textOf(byte[] keyHash) {
    return Base64.getEncoder().withoutPadding().encodeToString(keyHash);
  }

  /** Returns null if a key is unknown, or has expired and only waits for its removal. */
  @Nullable Use find(byte[] keyHash, long nowMillis) {
    if (store.firstKeyOf(tables.codes) == null) {
      return null;
    }
    String key = textOf(keyHash);
    return store.<@Nullable Use>read(
        () -> {
          PaxosKeyUse use = tables.keys.get(key);
          if (use == null || use.untilMillis <= nowMillis) {
            return null;
          }
          PaxosKeyExpiry expiry = new PaxosKeyExpiry(use.untilMillis, key);
          return new Use(
              use.command.toArray(),
              tables.codes.getOrDefault(expiry, ""),
              tables.replies.get(expiry));
        });
  }

  /** Stores a key, in place of an expired use of it. */
  void add(byte[] keyHash, long untilMillis, Use use) {
    String key = textOf(keyHash);
    PaxosKeyExpiry expiry = new PaxosKeyExpiry(untilMillis, key);
    byte[] reply = use.reply();
    store.begin(/* mayWrite= */ true);
    PaxosKeyUse expired =
        tables.keys.put(key, new PaxosKeyUse(untilMillis, Bytes.wrap(use.command())));
    if (expired != null) {
      removeOutcome(new PaxosKeyExpiry(expired.untilMillis, key));
    }
    tables.codes.put(expiry, use.code());
    if (reply != null) {
      tables.replies.put(expiry, reply);
    }
    store.commit();
  }

  private void removeOutcome(PaxosKeyExpiry expiry) {
    tables.codes.keySet().remove(expiry);
    tables.replies.keySet().remove(expiry);
  }

  void expire(long nowMillis) {
    for (int left = EXPIRED_PER_REQUEST;
        left > 0
            && store.firstKeyOf(tables.codes) instanceof PaxosKeyExpiry first
            && first.untilMillis <= nowMillis;
        left--) {
      store.begin(/* mayWrite= */ true);
      tables.keys.keySet().remove(first.key);
      tables.codes.keySet().remove(first);
      store.commit();
    }
    if (firstExpiredReply() != null) {
      Table<PaxosKeyExpiry, byte[]> expired =
          store.firstKeyOf(tables.codes) instanceof PaxosKeyExpiry end
              ? tables.replies.headMap(end)
              : tables.replies;
      store.begin(/* mayWrite= */ true);
      StoredBytes.removeHead(expired, EXPIRED_PER_REQUEST, KeyRows.REPLY_BYTES_AT_A_TIME);
      store.commit();
    }
  }

  /** Keys are removed in the order of the replies, so the replies without a key come first. */
  private @Nullable PaxosKeyExpiry firstExpiredReply() {
    return store.firstKeyOf(tables.replies) instanceof PaxosKeyExpiry reply
            && !(store.firstKeyOf(tables.codes) instanceof PaxosKeyExpiry key
                && ORDER.compare(key, reply) <= 0)
        ? reply
        : null;
  }

  long nextDeadlineMillis() {
    PaxosKeyExpiry reply = firstExpiredReply();
    if (reply != null) {
      return reply.untilMillis;
    }
    return store.firstKeyOf(tables.codes) instanceof PaxosKeyExpiry first
        ? first.untilMillis + TICK_MILLIS
        : Timers.NONE;
  }

  void eraseReplies() {
    store.begin(/* mayWrite= */ true);
    tables.replies.clear();
    store.commit();
  }
}
