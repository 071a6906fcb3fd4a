package io.github.multipaxos.coordination;

import com.google.protobuf.ByteString;
import io.github.multipaxos.Codec;
import io.github.multipaxos.Grant;
import io.github.multipaxos.Registration;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Entry;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.time.Duration;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The entries of the agreed configuration, seen through a codec. Immutable and cheap. Keys are
 * flat: a slash means nothing. Reads are linearizable, and a write applies exactly once; the writes
 * of one key apply in the order of the calls, except that one with an unknown outcome may apply
 * later.
 *
 * <p>A future fails with a {@code RejectedException} or a {@code RefusedException} if nothing was
 * changed, and with an {@code OutcomeUnknownException} if something may have been. An invalid key
 * or a value of more than 256 KiB throws an {@link IllegalArgumentException} at once.
 *
 * @param <T> the value type
 */
public final class Config<T> {

  private final Calls calls;
  private final Writes writes;
  private final Holdings.Current sessions;
  private final Codec<T> codec;

  /** The conditions that every write has. */
  private final Request.Put template;

  /** Whether the grant of {@link #ifHeld} is lost. A restored cluster may still have its token. */
  private final BooleanSupplier isLost;

  Config(
      Calls calls, Writes writes, Holdings.Current sessions, Codec<T> codec, Request.Put template) {
    this(calls, writes, sessions, codec, template, () -> false);
  }

  private Config(
      Calls calls,
      Writes writes,
      Holdings.Current sessions,
      Codec<T> codec,
      Request.Put template,
      BooleanSupplier isLost) {
    this.isLost = isLost;
    this.calls = calls;
    this.writes = writes;
    this.sessions = sessions;
    this.codec = codec;
    this.template = template;
  }

  /**
   * Returns a copy whose writes apply only while a permit or a term of an election is held, and
   * otherwise fail with a {@link NotHeldException}. The cluster checks that atomically with the
   * write. The grant of {@code PaxosNode.whileLeading} is not one of these.
   */
  public Config<T> ifHeld(Grant grant) {
    return with(template.toBuilder().setIfHeld(grant.token()), calls.lossOf(grant));
  }

  /** Works like {@link #ifHeld(Grant)}, with a token from anywhere. */
  public Config<T> ifHeld(long token) {
    return with(template.toBuilder().setIfHeld(token), () -> false);
  }

  /**
   * Returns a copy whose entries are deleted this long after they were written, by the replicated
   * clock. Each write sets the expiry of its entry anew, or removes it.
   *
   * @throws IllegalArgumentException if the time is not positive
   */
  public Config<T> expiringAfter(Duration ttl) {
    if (Calls.millis(ttl) < 1) {
      throw new IllegalArgumentException("the time to live must be positive, was " + ttl);
    }
    return with(template.toBuilder().setTtlMillis(Calls.millis(ttl)), isLost);
  }

  private Config<T> with(Request.Put.Builder changed, BooleanSupplier isLost) {
    return new Config<>(calls, writes, sessions, codec, changed.build(), isLost);
  }

  /** Returns the entry of a key; empty if there is none. */
  public CompletableFuture<Optional<Versioned<T>>> get(String key) {
    return calls.query(
        Calls.checked(Calls.request(key).setGet(Request.Get.getDefaultInstance())),
        reply -> reply.getEntriesList().stream().findFirst().map(this::decode));
  }

  /**
   * Returns the entries whose keys have a prefix. Up to 512 KiB are one atomic read; more are read
   * page by page, in the order of the keys.
   */
  public CompletableFuture<SortedMap<String, Versioned<T>>> list(String prefix) {
    return calls.handOver(
        calls.pages(listing(prefix)),
        pages -> {
          SortedMap<String, Versioned<T>> all = new TreeMap<>();
          pages.forEach(
              page ->
                  page.value().getEntriesList().forEach(it -> all.put(it.getKey(), decode(it))));
          return Collections.unmodifiableSortedMap(all);
        });
  }

  private static Function<String, Request> listing(String prefix) {
    Request first =
        Calls.checked(
            Calls.request(prefix).setListEntries(Request.ListEntries.getDefaultInstance()));
    return after ->
        first.toBuilder().setListEntries(Request.ListEntries.newBuilder().setAfter(after)).build();
  }

  private Versioned<T> decode(Entry entry) {
    try {
      return new Versioned<>(
          codec.decode(entry.getValue().asReadOnlyByteBuffer().slice()), entry.getVersion());
    } catch (RuntimeException e) {
      String failure = e.getClass().getName(); // a watch logs the text, and e may quote the value
      throw new IllegalArgumentException(
          "the value of '" + entry.getKey() + "' was not written with this codec: " + failure, e);
    }
  }

  /** Sets the value of a key, and returns its new version. */
  public CompletableFuture<Long> put(String key, T value) {
    return write(Calls.request(key).setPut(put(value)), Reply::getToken);
  }

  /**
   * Sets the value of a key if it has a version. Returns the new version, or empty if the key has
   * another one.
   *
   * @param version 0 for a key that must be absent
   */
  public CompletableFuture<OptionalLong> compareAndSet(String key, long version, T value) {
    return write(
        Calls.request(key).setPut(put(value).setIfVersion(version)),
        reply -> isDone(reply) ? OptionalLong.of(reply.getToken()) : OptionalLong.empty());
  }

  private Request.Put.Builder put(T value) {
    byte[] bytes = codec.encode(Objects.requireNonNull(value, "the value is null; use delete(…)"));
    return template.toBuilder().setValue(ByteString.copyFrom(bytes));
  }

  /** Deletes a key, and returns whether it existed. */
  public CompletableFuture<Boolean> delete(String key) {
    return write(Calls.request(key).setDelete(delete()), Config::isDone);
  }

  /** Deletes a key if it has a version, and returns whether it had. */
  public CompletableFuture<Boolean> compareAndDelete(String key, long version) {
    return write(Calls.request(key).setDelete(delete().setIfVersion(version)), Config::isDone);
  }

  private Request.Delete.Builder delete() {
    Request.Delete.Builder delete = Request.Delete.newBuilder();
    return template.hasIfHeld() ? delete.setIfHeld(template.getIfHeld()) : delete;
  }

  private static boolean isDone(Reply reply) {
    return reply.getStatus() == Reply.Status.OK;
  }

  private <U> CompletableFuture<U> write(Request.Builder request, Function<Reply, U> result) {
    return calls.handOver(
        writes.add(Calls.checked(request), isLost),
        reply ->
            switch (reply.getStatus()) {
              case OK, CONFLICT -> result.apply(reply);
              case NOT_HELD ->
                  throw new NotHeldException(
                      "'"
                          + request.getName()
                          + "' was not changed: no lock is held with token "
                          + template.getIfHeld());
              default -> throw Calls.failure(reply, Calls.Full.ENTRIES);
            });
  }

  /**
   * Calls a listener with all entries that have a prefix, and then with every change, in order. If
   * the listener is so slow or so long cut off that changes are no longer kept, it gets all entries
   * again, and learns which were deleted.
   */
  public Registration watch(String prefix, ConfigListener<T> listener) {
    Follower follower =
        new Follower(
            calls,
            listing(prefix),
            CoordinationService.entryEvents(prefix),
            calls.callbacks(),
            new ConfigView<>(this::decode, Objects.requireNonNull(listener, "listener")));
    calls.track(follower);
    follower.load();
    return follower;
  }

  /**
   * Writes an entry that ends with the session, for instance the address of a worker. It replaces
   * an earlier value of the key. It is written again in each later session until the result is
   * closed, unless another write has replaced or deleted it. A deletion while this process is cut
   * off may be undone.
   */
  public RegisteredEntry register(String key, T value) {
    RegisteredEntry entry =
        new RegisteredEntry(
            calls,
            sessions,
            Calls.checked(Calls.request(key).setPut(put(value).setIsRegistered(true))),
            isLost);
    calls.track(entry);
    calls.serial().execute(entry::write);
    return entry;
  }
}
