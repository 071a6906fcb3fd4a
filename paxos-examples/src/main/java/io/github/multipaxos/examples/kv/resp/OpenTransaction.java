package io.github.multipaxos.examples.kv.resp;

import io.github.multipaxos.examples.kv.store.Batch;
import io.github.multipaxos.examples.kv.store.Blob;
import io.github.multipaxos.examples.kv.store.KvCommand;
import io.github.multipaxos.examples.kv.store.Reply;
import io.github.multipaxos.examples.kv.store.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys that a connection watches and the commands queued since {@code MULTI}. Queued commands
 * are not sent to the store before {@code EXEC}. Confined to the event loop of the connection.
 */
final class OpenTransaction {

  private final int maxBytes;
  private List<WatchedKeys> watched = new ArrayList<>();
  private List<KvCommand> queued = new ArrayList<>();
  private Map<Integer, Reply> known = new HashMap<>();
  private long bytes;
  private boolean isOpen;
  private boolean isFailed;

  /**
   * Creates a transaction that is not open and has no watched keys.
   *
   * @param maxBytes the maximum size of watched keys and commands, which must fit one log entry
   */
  OpenTransaction(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Returns whether commands are queued instead of executed. */
  boolean isOpen() {
    return isOpen;
  }

  /** Returns the accounted size of the watched keys and queued commands in bytes. */
  long bytes() {
    return bytes;
  }

  void open() {
    isOpen = true;
  }

  void queue(KvCommand command, int commandBytes) throws BadRequestException {
    grow(commandBytes);
    queued.add(command);
  }

  /** Queues a command whose reply does not depend on the store. */
  void queue(Reply reply, int commandBytes) throws BadRequestException {
    grow(commandBytes);
    known.put(queued.size() + known.size(), reply);
  }

  /** Adds watched keys. The caller sets the version of the result when the store returns it. */
  WatchedKeys watch(List<Blob> keys, int keyBytes) throws BadRequestException {
    grow(keyBytes);
    WatchedKeys added = new WatchedKeys(keys);
    watched.add(added);
    return added;
  }

  private void grow(int more) throws BadRequestException {
    if (bytes + more > maxBytes) {
      throw new BadRequestException(
          "ERR transaction too large: the commands and watched keys exceed " + maxBytes + " bytes");
    }
    bytes += more;
  }

  /** Marks an open transaction as failed after an invalid request, so that {@code EXEC} aborts. */
  void fail() {
    isFailed = isOpen;
  }

  /**
   * Closes the transaction and returns the action that executes it. Call its supplier only after
   * every earlier request of the connection has its reply, because the command contains the result
   * of {@code WATCH}.
   */
  RequestAction.ExecuteTransaction execute() throws BadRequestException {
    if (!isOpen) {
      throw new BadRequestException("ERR EXEC without MULTI");
    }
    boolean isRefused = isFailed;
    List<WatchedKeys> keys = watched;
    Batch batch = new Batch(queued);
    KnownReplies replies = new KnownReplies(known);
    reset();
    if (isRefused) {
      throw new BadRequestException("EXECABORT Transaction discarded because of previous errors.");
    }
    return new RequestAction.ExecuteTransaction(
        () -> new Transaction(keys.stream().map(WatchedKeys::watch).toList(), batch), replies);
  }

  void discard() throws BadRequestException {
    if (!isOpen) {
      throw new BadRequestException("ERR DISCARD without MULTI");
    }
    reset();
  }

  /** Removes all watched keys and queued commands and closes the transaction. */
  void reset() {
    watched = new ArrayList<>();
    queued = new ArrayList<>();
    known = new HashMap<>();
    bytes = 0;
    isOpen = false;
    isFailed = false;
  }
}
