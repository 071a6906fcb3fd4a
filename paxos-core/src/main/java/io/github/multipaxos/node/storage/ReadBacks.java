package io.github.multipaxos.node.storage;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PrefixHash;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.node.state.hash.PrefixHashes;
import io.github.multipaxos.protocol.step.Effects.ReadBack;
import io.github.multipaxos.protocol.step.Effects.VoteRead;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Event.VotesRead;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.ShortageException;
import io.github.multipaxos.spi.Transport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Reads log records for peers, on the reader thread. A lagging peer gets the decrees that it
 * missed, and a candidate gets this node's accepted entries (votes). Handles a bounded number of
 * requests per peer at a time, and drops further or repeated ones, which the peer retries if
 * necessary.
 */
public final class ReadBacks {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** The approximate maximum size of a response. A heartbeat waits 0.4 s for it at 5 Mbit/s. */
  static final int RESPONSE_BYTES = 256 << 10;

  /** How many requests for decrees may wait for one peer (rule L15). */
  private static final int MAX_WAITING = 1024;

  private final DurableLog log;
  private final LogDamage damage;
  private final Transport transport;
  private final Executor reader;
  private final ReadablePrefix readable;
  private final Consumer<Event> inbox;
  private final Supplier<PrefixHashes> hashes;
  private final Map<NodeId, Set<Long>> waitingFirstSlots = new ConcurrentHashMap<>();

  private final Set<NodeId> voteRequesters = ConcurrentHashMap.newKeySet();

  public ReadBacks(
      DurableLog log,
      LogDamage damage,
      Transport transport,
      Executor reader,
      ReadablePrefix readable,
      Supplier<PrefixHashes> hashes,
      Consumer<Event> inbox) {
    this.log = log;
    this.damage = damage;
    this.transport = transport;
    this.reader = reader;
    this.readable = readable;
    this.inbox = inbox;
    this.hashes = hashes;
  }

  /** Reads decrees and sends them to the peer that requested them. */
  public void serve(ReadBack request) {
    Set<Long> waiting =
        waitingFirstSlots.computeIfAbsent(request.to(), peer -> ConcurrentHashMap.newKeySet());
    if (waiting.size() < MAX_WAITING) {
      execute(waiting, request.firstSlot(), () -> readDecrees(request));
    }
  }

  /**
   * Reads accepted entries (votes) from the log and passes them to the protocol core, which sends
   * them to a candidate in a promise (rule A9).
   */
  public void read(VoteRead request) {
    execute(voteRequesters, request.to(), () -> readVotes(request));
  }

  /**
   * Runs {@code reading} on the reader thread, and then sends the reply by running the task that
   * {@code reading} returns. Does nothing if the key is already in {@code busy}. The key is removed
   * from {@code busy} before the reply is sent, because the peer may send its next request as soon
   * as it has the reply.
   */
  private <K> void execute(Set<K> busy, K key, Supplier<Runnable> reading) {
    if (busy.add(key)) {
      try {
        reader.execute(
            () -> {
              Runnable reply;
              try {
                reply = reading.get();
              } finally {
                busy.remove(key);
              }
              reply.run();
            });
      } catch (RejectedExecutionException e) { // the node is closing
        busy.remove(key);
      }
    }
  }

  private Runnable readVotes(VoteRead request) {
    try {
      List<Vote> votes =
          read(
              request.firstSlot(),
              request.throughSlot(),
              (first, through) -> log.readVotes(first, through, request.maxBytes()));
      return () -> deliverVotes(request, votes);
    } catch (ShortageException e) { // the candidate asks again
      LOG.warn(
          "cannot read votes now, sends no promise to={} cause={}", request.to(), e.getMessage());
      return () -> {};
    } catch (IOException e) {
      damage.onUnreadable();
      LOG.warn(
          "cannot read a vote, sends a promise without it to={} slot={} cause={}; if this repeats,"
              + " restart this node: it then fetches the lost records from its peers",
          request.to(),
          request.firstSlot(),
          e.getMessage());
      return () -> deliverVotes(request, List.of());
    }
  }

  private void deliverVotes(VoteRead request, List<Vote> votes) {
    inbox.accept(new VotesRead(request.to(), request.prepare(), request.firstSlot(), votes));
  }

  /** Reads the records of consecutive slots. */
  @FunctionalInterface
  private interface RangeReader<T> {
    List<T> read(long firstSlot, long throughSlot) throws IOException;
  }

  /**
   * Reads a range of slots. If that fails, reads only the first slot, so that the peer still
   * advances, one slot per request, up to the damaged record.
   */
  private static <T> List<T> read(long firstSlot, long throughSlot, RangeReader<T> log)
      throws IOException {
    if (throughSlot < firstSlot) {
      return List.of();
    }
    try {
      return log.read(firstSlot, throughSlot);
    } catch (ShortageException e) {
      throw e;
    } catch (IOException e) {
      if (throughSlot == firstSlot) {
        throw e;
      }
      return log.read(firstSlot, firstSlot);
    }
  }

  /**
   * Responds that the first requested slot is unavailable on this node, so that the peer fetches it
   * from another node (rule D5).
   */
  private void sendUnavailable(ReadBack request) {
    send(request, List.of(), Math.max(request.firstRetained(), request.firstSlot() + 1));
  }

  /**
   * Sends decrees to a peer, together with the hash of this node's log up to an earlier slot. The
   * peer compares the hash with that of its own log to detect divergence (rule L13).
   */
  private void send(ReadBack request, List<Decree> decrees, long firstRetained) {
    long first = request.firstSlot();
    PrefixHash prefix = hashes.get().upTo(first - 1);
    transport.send(
        request.to(), new Decrees(first, decrees, request.chosenThrough(), firstRetained, prefix));
    transport.flush();
  }

  private Runnable readDecrees(ReadBack request) {
    try {
      List<Decree> decrees =
          read(
              request.firstSlot(),
              Math.min(request.throughSlot(), readable.throughSlot()),
              (first, through) -> log.read(first, through, RESPONSE_BYTES));
      return () -> send(request, decrees, request.firstRetained());
    } catch (ShortageException e) { // the peer asks again
      LOG.warn("cannot read decrees now, sends none to={} cause={}", request.to(), e.getMessage());
      return () -> {};
    } catch (IOException e) {
      damage.onUnreadable();
      LOG.warn(
          "cannot read decrees for a peer to={} slot={} cause={}; restart this node soon: it then"
              + " fetches the lost records from its peers",
          request.to(),
          request.firstSlot(),
          e.getMessage());
      return () -> sendUnavailable(request);
    }
  }
}
