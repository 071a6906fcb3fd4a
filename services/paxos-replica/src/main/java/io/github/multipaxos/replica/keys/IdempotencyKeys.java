package io.github.multipaxos.replica.keys;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.envelope.Keyed;
import io.github.multipaxos.client.logic.ApplyFailure;
import io.github.multipaxos.client.logic.TypedReply;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.retry.StoredResults;
import io.github.multipaxos.table.store.KeyRows;
import io.github.multipaxos.table.store.KeyRows.Use;
import io.github.multipaxos.table.store.Store;
import io.github.multipaxos.wrapper.BoundedCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The idempotency keys of a {@code TableMachine}, with their outcomes (rules SV6 to SV8). Used
 * between two calls, by the thread that applies.
 */
public final class IdempotencyKeys {

  /** The records with the hidden tables. */
  public static final List<Class<?>> TABLES =
      List.of(EarlierKeys.KeyTables.class, KeyRows.Tables.class);

  /**
   * A command with a key.
   *
   * @param key the SHA-256 of the key
   * @param command the SHA-256 of the key with the bytes of the command
   * @param first the first use of the key; null if it has none that is in force
   */
  @SuppressWarnings("ArrayRecordComponent") // lookups are never compared
  public record Lookup(Keyed request, byte[] key, byte[] command, @Nullable Use first) {

    public boolean isKnown() {
      return first != null;
    }
  }

  private final Store<?> store;
  private final EarlierKeys earlier;
  private final KeyRows rows;
  private final Codec<Object> replies;
  private final MessageDigest sha;
  private final Queue<Lookup> expected = new ArrayDeque<>();

  public IdempotencyKeys(Store<?> store, Codec<Object> replies) {
    this.store = store;
    this.earlier = new EarlierKeys(store);
    this.rows = store.keyRows();
    this.replies = replies;
    try {
      sha = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** Hashes the keys of the next commands, and fetches their places together (rule ST16). */
  public void expect(List<Keyed> requests) {
    expected.clear();
    requests.forEach(it -> expected.add(hash(it)));
    expected.forEach(it -> rows.expect(idOf(it.key)));
  }

  public Lookup lookUp(Keyed request, Moment at) {
    Lookup next = expected.peek();
    Lookup hashed =
        next != null && isSame(next.request, request) ? expected.remove() : hash(request);
    Use first = earlier.find(hashed.key, at.timeMillis());
    first = first != null ? first : rows.find(idOf(hashed.key), at.timeMillis());
    return first == null ? hashed : new Lookup(request, hashed.key, hashed.command, first);
  }

  @SuppressWarnings("ReferenceEquality") // equals() would run code of the application
  private static boolean isSame(Keyed one, Keyed other) {
    return one == other;
  }

  private Lookup hash(Keyed request) {
    sha.reset(); // The replica goes on after an error in expect().
    byte[] text = request.key().getBytes(StandardCharsets.UTF_8);
    byte[] key = sha.digest(text);
    sha.update(text); // Its stored hash would let a reader of the tables confirm a guessed command.
    sha.update(loggedOf(request).buffer());
    return new Lookup(request, key, sha.digest(), null);
  }

  private static Bytes loggedOf(Keyed request) {
    return Objects.requireNonNull(request.logged(), "a replica decodes each command");
  }

  private static UUID idOf(byte[] key) {
    ByteBuffer hash = ByteBuffer.wrap(key);
    return new UUID(hash.getLong(), hash.getLong());
  }

  /**
   * The seed is a part of the key's hash that no row has, so a guessed form cannot be confirmed.
   */
  private static int formOf(Lookup found) {
    long seed = ByteBuffer.wrap(found.key).getLong(2 * Long.BYTES);
    return CommandForm.of(loggedOf(found.request).buffer(), seed);
  }

  /** Returns the reply to a command whose key is known. */
  public Object repeat(Lookup found) {
    Use first = Objects.requireNonNull(found.first);
    boolean hasForm = first.command().length == KeyRows.COMMAND_BYTES_IN_ROW;
    int length = hasForm ? KeyRows.COMMAND_BYTES : first.command().length;
    if (!Arrays.equals(first.command(), 0, length, found.command, 0, length)) {
      return new ApplyFailure(ApplyFailure.ofUsedKey(first.code()));
    }
    StoredResults.current().setRepeated(true);
    byte[] bytes = first.reply();
    try {
      if (bytes != null) {
        Object reply = BoundedCodec.decodeStored(replies, ByteBuffer.wrap(bytes));
        var _ = reply instanceof TypedReply typed ? typed.resultOf(found.request) : reply;
        return reply;
      }
    } catch (OutOfMemoryError e) {
      throw e;
    } catch (RuntimeException | Error e) {
      // Another release has stored the result, so it is lost.
    }
    return ApplyFailure.withOnly(first.code().isEmpty() ? ApplyFailure.LOST : first.code());
  }

  /**
   * Keeps the reply to a command that has just been committed or undone.
   *
   * @param hasKeyRows whether the cluster has reached level 13
   */
  public void keep(Lookup found, Object reply, int maxResultBytes, Moment at, boolean hasKeyRows) {
    RefusedException refusal = reply instanceof ApplyFailure failure ? failure.asRefusal() : null;
    String code = refusal == null ? "" : refusal.code();
    long untilMillis = at.timeMillis() + found.request.retentionMillis();
    if (hasKeyRows && refusal != null && refusal.retryAfter().isPresent()) {
      return;
    }
    Use use = new Use(found.command, code, encode(reply, maxResultBytes));
    if (!hasKeyRows) {
      earlier.add(found.key, untilMillis, use);
    } else if (store.isLossless()) {
      rows.add(idOf(found.key), untilMillis, use, at.timeMillis());
    } else {
      byte[] command = Arrays.copyOf(found.command, KeyRows.COMMAND_BYTES_IN_ROW);
      ByteBuffer.wrap(command).putInt(KeyRows.COMMAND_BYTES, formOf(found));
      rows.addWithRow(idOf(found.key), untilMillis, new Use(command, code, use.reply()));
    }
  }

  private byte @Nullable [] encode(Object reply, int maxBytes) {
    try {
      byte[] bytes = BoundedCodec.tryEncode(replies, reply, maxBytes);
      return bytes != null && bytes.length <= maxBytes ? bytes : null;
    } catch (Throwable e) { // The session encodes the reply too, and reports this.
      return null;
    }
  }

  /** Removes some expired keys. From level 15 on, a slot of many commands does not pay for each. */
  public void expire(Moment at, boolean isCommand) {
    if (!isCommand || !store.isLossless()) {
      earlier.expire(at.timeMillis());
      rows.expire(at.timeMillis());
    }
  }

  public long nextDeadlineMillis() {
    return Math.min(earlier.nextDeadlineMillis(), rows.nextDeadlineMillis());
  }

  public void onErasure() {
    earlier.eraseReplies();
    rows.eraseReplies();
  }
}
