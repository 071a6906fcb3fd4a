package io.github.multipaxos.coordination.machine;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.coordination.proto.Entry;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.coordination.proto.Totals;
import io.github.multipaxos.watch.Feed;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The entries of the configuration. A deleted key takes no memory: its next version is a token. */
final class Entries {

  // The keys of the decisions of paxos-commit, while they are open and after that.
  private static final String OPEN = "xa/open/tx/";
  private static final String KEPT = "xa/kept/";

  /** About what an entry takes of the heap besides its encoding. */
  private static final int ENTRY_BYTES = 256;

  private final Tokens tokens;
  private final Feed<Event> feed;
  private final TreeMap<String, Entry> entries = new TreeMap<>();
  private final Map<String, Set<String>> registered = new TreeMap<>();
  private final Timers<String> expiries = new Timers<>();
  private long bytes;

  Entries(Tokens tokens, Feed<Event> feed) {
    this.tokens = tokens;
    this.feed = feed;
  }

  Reply put(String key, Request.Put put, String session, Moment at) {
    for (long number : put.getFinishedList()) {
      delete(
          key.substring(0, key.lastIndexOf('-') + 1) + number, Request.Delete.getDefaultInstance());
    }
    Entry old = entries.get(key);
    if ((put.hasIfVersion() && put.getIfVersion() != (old == null ? 0 : old.getVersion()))
        || (put.getRenews() != 0 && old != null && old.getRegistration() != put.getRenews())) {
      return Replies.CONFLICT;
    }
    if (put.getIsRegistered() && old != null && old.getAbandonedSessionsList().contains(session)) {
      return Replies.CONFLICT;
    }
    long version = tokens.next(at);
    Entry.Builder builder =
        Entry.newBuilder().setKey(key).setValue(put.getValue()).setVersion(version);
    if (put.getTtlMillis() > 0) {
      builder.setExpiresMillis(at.timeMillis() + put.getTtlMillis());
    }
    if (put.getIsRegistered()) {
      builder.addAllAbandonedSessions(put.getAbandonedSessionsList());
      builder.setSession(session).setRegistration(put.getRenews() == 0 ? version : put.getRenews());
    }
    Entry entry = builder.build();
    long growth = bytesOf(entry) - bytesOf(old);
    if (growth > 0 && bytes + growth > Limits.ENTRY_BYTES && !replacesDecision(entry, at)) {
      return Replies.of(
          Reply.Status.FULL,
          "the entries take "
              + (Limits.ENTRY_BYTES >> 20)
              + " MiB already; delete some, then retry");
    }
    if (old != null) {
      remove(old);
      if (old.getRegistration() != entry.getRegistration()) {
        tellOwner(old);
      }
    }
    add(entry);
    feed.publish(CoordinationService.entryEvents(key), Event.newBuilder().setPut(entry).build());
    return Replies.token(version);
  }

  /**
   * Returns whether an entry only keeps the decision of an atomic commit. A resolver must write it
   * before it deletes the open decision, so a full store admits one for each of those.
   */
  private boolean replacesDecision(Entry entry, Moment at) {
    if (at.commandVersion() < CoordinationMachine.VERSION_3 || !entry.getKey().startsWith(KEPT)) {
      return false;
    }
    Entry open = entries.get(OPEN + entry.getKey().substring(KEPT.length()));
    return open != null && entry.getValue().size() <= open.getValue().size();
  }

  Reply delete(String key, Request.Delete delete) {
    Entry old = entries.get(key);
    if (old == null || (delete.hasIfVersion() && delete.getIfVersion() != old.getVersion())) {
      return Replies.CONFLICT;
    }
    tellOwner(old);
    delete(key);
    return Replies.OK;
  }

  private void delete(String key) {
    Entry old = entries.get(key);
    if (old != null) {
      remove(old);
      feed.publish(
          CoordinationService.entryEvents(key), Event.newBuilder().setDeleted(key).build());
    }
  }

  /** Keeps the client of a registration from renewing it in its next session. */
  private void tellOwner(Entry replaced) {
    if (replaced.getRegistration() != 0) {
      feed.publish(
          CoordinationService.sessionEvents(replaced.getSession()),
          Event.newBuilder().setReplaced(replaced.getRegistration()).build());
    }
  }

  void onSessionEnd(String session) {
    List.copyOf(registered.getOrDefault(session, Set.of())).forEach(this::delete);
  }

  void onTime(Moment at) {
    for (var due = expiries.pollDue(at); due.isPresent(); due = expiries.pollDue(at)) {
      delete(due.get());
    }
  }

  long nextDeadlineMillis() {
    return expiries.nextDeadlineMillis();
  }

  /** Adds an entry to every index; also one from a snapshot. */
  void add(Entry entry) {
    entries.put(entry.getKey(), entry);
    bytes += bytesOf(entry);
    if (entry.getExpiresMillis() != 0) {
      expiries.schedule(entry.getKey(), entry.getExpiresMillis());
    }
    if (entry.getRegistration() != 0) {
      registered
          .computeIfAbsent(entry.getSession(), session -> new TreeSet<>())
          .add(entry.getKey());
    }
  }

  private void remove(Entry entry) {
    entries.remove(entry.getKey());
    bytes -= bytesOf(entry);
    expiries.cancel(entry.getKey());
    registered.computeIfPresent(
        entry.getSession(),
        (session, keys) -> keys.remove(entry.getKey()) && keys.isEmpty() ? null : keys);
  }

  private static long bytesOf(@Nullable Entry entry) {
    return entry == null ? 0 : (long) ENTRY_BYTES + entry.getSerializedSize();
  }

  Reply get(String key) {
    Entry entry = entries.get(key);
    return entry == null ? Replies.OK : Reply.newBuilder().addEntries(entry).build();
  }

  Reply list(String prefix, String after) {
    Reply.Builder reply = Reply.newBuilder();
    return reply
        .setHasMore(Page.fill(entries, prefix, after, (key, entry) -> entry, reply::addEntries))
        .build();
  }

  void addTo(Totals.Builder totals) {
    totals.setEntries(entries.size()).setEntryBytes(bytes);
  }

  List<Entry> all() {
    return List.copyOf(entries.values());
  }
}
