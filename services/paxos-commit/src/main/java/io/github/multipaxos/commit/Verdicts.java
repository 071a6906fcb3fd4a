package io.github.multipaxos.commit;

import com.google.protobuf.ByteString;
import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.Config;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.NotHeldException;
import io.github.multipaxos.coordination.Versioned;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The decisions in the cluster. Methods block, and throw what {@link Config} reports. */
final class Verdicts {

  static final String OPEN = InDoubt.PREFIX + "tx/";
  static final String KEPT = "xa/kept/";

  private static final Duration KEPT_FOR = Duration.ofDays(30);

  private final Config<String> config;
  private final Duration timeout;

  Verdicts(Coordination coordination) {
    this.config = coordination.config(Codec.strings());
    this.timeout = coordination.client().options().timeout();
  }

  /**
   * Records an abort from any session, and returns false if there is a decision already.
   *
   * @throws NotHeldException if the lock of the transaction's coordinator has ended
   */
  boolean decide(TransactionId id, Verdict verdict) {
    return Threads.join(config.ifHeld(id.token()).compareAndSet(OPEN + id, 0, verdict.text()))
        .isPresent();
  }

  /**
   * Records a commit, like {@link #decide} but in the session that holds the lock. A restore can
   * revive a lock after resolvers have rolled back; the client ends that session when it meets the
   * restored cluster.
   *
   * @param finished earlier decisions of the term, which the same command deletes
   * @throws RefusedException also if there are such decisions, and a member is too old for that
   */
  boolean commit(Term term, TransactionId id, Verdict verdict, List<TransactionId> finished) {
    Request.Put.Builder put =
        Request.Put.newBuilder()
            .setValue(ByteString.copyFromUtf8(verdict.text()))
            .setIfVersion(0)
            .setIfHeld(id.token());
    finished.forEach(it -> put.addFinished(it.number()));
    Request request = Request.newBuilder().setName(OPEN + id).setPut(put).build();
    Reply reply = Threads.join(term.session().exec(request, timeout)).value();
    return switch (reply.getStatus()) {
      case OK -> true;
      case CONFLICT -> false;
      case NOT_HELD -> throw new NotHeldException("no lock is held with token " + id.token());
      case FULL -> throw new RejectedException(ErrorCodes.STORE_FULL, reply.getMessage());
      default -> throw RefusedException.invalid(reply.getMessage());
    };
  }

  Optional<Versioned<Verdict>> get(TransactionId id) {
    return Threads.join(config.get(OPEN + id))
        .map(
            entry ->
                new Versioned<>(
                    Verdict.parse(entry.value()).orElseThrow(() -> unreadable(id)),
                    entry.version()));
  }

  private static IllegalStateException unreadable(TransactionId id) {
    return new IllegalStateException(
        "this release cannot read the entry '" + OPEN + id + "'; run the release that wrote it");
  }

  /** Returns the decision, also if it is only kept; empty if there is none. */
  Optional<Verdict> find(TransactionId id) {
    // In this order, because close() writes the one before it deletes the other.
    return get(id)
        .map(Versioned::value)
        .or(() -> Threads.join(config.get(KEPT + id)).map(kept -> Verdict.now(true, List.of())));
  }

  Map<TransactionId, Versioned<Verdict>> list() {
    Map<TransactionId, Versioned<Verdict>> all = new LinkedHashMap<>();
    Threads.join(config.list(OPEN))
        .forEach(
            (key, entry) ->
                TransactionId.parse(key.substring(OPEN.length()))
                    .ifPresent(
                        id ->
                            Verdict.parse(entry.value())
                                .ifPresent(
                                    it -> all.put(id, new Versioned<>(it, entry.version())))));
    return all;
  }

  /** Notes the state of a branch. Only damage brings back an entry that is gone. */
  void note(TransactionId id, boolean isCommit, Verdict.Part part) {
    while (true) {
      Optional<Versioned<Verdict>> old = get(id);
      if (old.isEmpty() && !part.state().isHeuristic()) {
        return;
      }
      Verdict before = old.map(Versioned::value).orElseGet(() -> Verdict.now(isCommit, List.of()));
      Verdict after = before.with(part);
      long version = old.map(Versioned::version).orElse(0L);
      if (after.equals(before)
          || Threads.join(config.compareAndSet(OPEN + id, version, after.text())).isPresent()) {
        if (isCommit && part.state().isHeuristic()) {
          keep(id, after); // an operator deletes the entry, perhaps with a branch still prepared
        }
        return;
      }
    }
  }

  /** Deletes a decision whose coordinator has itself committed every branch. */
  CompletableFuture<Boolean> delete(TransactionId id) {
    return config.delete(OPEN + id);
  }

  /**
   * Deletes a finished decision whose lock has ended. That a scan missed a branch is weaker
   * evidence than a reply to a commit, so a commit is remembered for a while.
   */
  void close(TransactionId id, Versioned<Verdict> finished) {
    if (finished.value().isCommit()) {
      keep(id, finished.value());
    }
    var _ = Threads.join(config.compareAndDelete(OPEN + id, finished.version()));
  }

  private void keep(TransactionId id, Verdict verdict) {
    var _ = Threads.join(config.expiringAfter(KEPT_FOR).put(KEPT + id, verdict.text()));
  }
}
