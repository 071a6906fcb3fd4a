package io.github.multipaxos.replica;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.client.ClientCodes;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.TypedReply;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.retry.StoredResults;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys of a {@link TableMachine}, with their outcomes (rules SV6 to SV8). Used
 * between two calls, by the thread that applies.
 */
final class IdempotencyKeys {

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

  /** A command with a key, and what the tables have for that key. */
  record Lookup(Keyed request, String key, Bytes command, @Nullable PaxosKeyUse earlier) {

    /** An expired key may still wait for its removal. */
    boolean isKnown(Moment at) {
      return earlier != null && at.timeMillis() < earlier.untilMillis;
    }
  }

  private final Store<?> store;
  private final KeyTables tables;
  private final Codec<Object> replies;
  private final MessageDigest sha;

  IdempotencyKeys(Store<?> store, Codec<Object> replies) {
    this.store = store;
    this.replies = replies;
    this.tables =
        new KeyTables(
            Objects.requireNonNull(store.table(KEYS)),
            Objects.requireNonNull(store.table(CODES)),
            Objects.requireNonNull(store.table(REPLIES)));
    try {
      sha = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  static boolean areKeptIn(Store<?> store) {
    return store.table(KEYS) != null;
  }

  Lookup lookUp(Keyed request) {
    byte[] key = request.key().getBytes(StandardCharsets.UTF_8);
    String hash = Base64.getEncoder().withoutPadding().encodeToString(sha.digest(key));
    sha.update(key); // Its stored hash would let a reader of the tables confirm a guessed command.
    sha.update(Objects.requireNonNull(request.logged(), "a replica decodes each command").buffer());
    Bytes command = Bytes.wrap(sha.digest());
    return store.read(() -> new Lookup(request, hash, command, tables.keys.get(hash)));
  }

  /** Returns the reply to a command whose key is known. */
  Object repeat(Lookup found) {
    PaxosKeyUse earlier = Objects.requireNonNull(found.earlier);
    if (!earlier.command.equals(found.command)) {
      return new ApplyFailure(
          new RefusedException(
                  "this idempotency key was first used with another command; repeat exactly that command, or use a new key")
              .withCode(ClientCodes.KEY_REUSED));
    }
    StoredResults.current().setRepeated(true);
    PaxosKeyExpiry expiry = new PaxosKeyExpiry(earlier.untilMillis, found.key);
    byte[] bytes = store.read(() -> tables.replies.get(expiry));
    try {
      if (bytes != null) {
        Object reply = BoundedCodec.decodeStored(replies, ByteBuffer.wrap(bytes));
        var unused = reply instanceof TypedReply typed ? typed.resultOf(found.request) : reply;
        return reply;
      }
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (RuntimeException | Error e) {
      // Another release has stored the result, so it is lost.
    }
    String code = store.read(() -> tables.codes.getOrDefault(expiry, ""));
    return ApplyFailure.withOnly(code.isEmpty() ? ApplyFailure.LOST : code);
  }

  /** Keeps the reply to a command that has just been committed or undone. */
  void keep(Lookup found, Object reply, int maxResultBytes, Moment at) {
    byte[] bytes = encode(reply, maxResultBytes);
    PaxosKeyExpiry expiry =
        new PaxosKeyExpiry(at.timeMillis() + found.request.retentionMillis(), found.key);
    store.begin(/* mayWrite= */ true);
    if (found.earlier != null) {
      remove(new PaxosKeyExpiry(found.earlier.untilMillis, found.key));
    }
    tables.keys.put(found.key, new PaxosKeyUse(expiry.untilMillis, found.command));
    tables.codes.put(
        expiry, reply instanceof ApplyFailure failure ? failure.asRefusal().code() : "");
    if (bytes != null) {
      tables.replies.put(expiry, bytes);
    }
    store.commit();
  }

  private byte @Nullable [] encode(Object reply, int maxBytes) {
    try {
      byte[] bytes = BoundedCodec.tryEncode(replies, reply, maxBytes);
      return bytes != null && bytes.length <= maxBytes ? bytes : null;
    } catch (Throwable e) { // The session encodes the reply too, and reports this.
      return null;
    }
  }

  private void remove(PaxosKeyExpiry expiry) {
    tables.keys.keySet().remove(expiry.key);
    tables.codes.keySet().remove(expiry);
    tables.replies.keySet().remove(expiry);
  }

  void expire(Moment at) {
    for (int left = EXPIRED_PER_REQUEST;
        left > 0
            && store.firstKeyOf(tables.codes) instanceof PaxosKeyExpiry first
            && first.untilMillis <= at.timeMillis();
        left--) {
      store.begin(/* mayWrite= */ true);
      remove(first);
      store.commit();
    }
  }

  long nextDeadlineMillis() {
    return store.firstKeyOf(tables.codes) instanceof PaxosKeyExpiry first
        ? first.untilMillis + TICK_MILLIS
        : Timers.NONE;
  }

  void onErasure() {
    store.begin(/* mayWrite= */ true);
    tables.replies.clear();
    store.commit();
  }
}
