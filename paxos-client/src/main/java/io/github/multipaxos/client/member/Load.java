package io.github.multipaxos.client.member;

import io.github.multipaxos.RejectedException;
import io.github.multipaxos.RejectionReason;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.client.wire.Protocol;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** What all connections of a server use together, and what it has counted. Thread-safe. */
final class Load {

  static final long MAX_UNSENT_BYTES = 64 << 20;
  static final int MEAN_PREFIX_CHARS = 128;
  static final Duration PAUSE = Duration.ofMillis(50);

  final Budget connections;
  final Budget requests;
  final Budget bytes;
  final Budget watches;
  final Budget prefixChars;
  final LongAdder essentialWatches = new LongAdder();
  final WriteWindow writes = new WriteWindow();

  /** Large frames of which only a part has arrived. */
  final Budget arrivingBytes;

  /** What is encoded for clients, and not yet taken by their sockets. */
  final Budget unsentBytes = new Budget(MAX_UNSENT_BYTES);

  final LongAdder arrived = new LongAdder();
  final LongAdder refused = new LongAdder();
  final LongAdder overloaded = new LongAdder();

  /** An amount of which no more than a limit is in use. */
  static final class Budget {
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    Budget(long limit) {
      this.limit = limit;
    }

    boolean take(long amount) {
      return used.getAndUpdate(now -> now + amount <= limit ? now + amount : now) + amount <= limit;
    }

    void give(long amount) {
      used.addAndGet(-amount);
    }

    long limit() {
      return limit;
    }

    long used() {
      return used.get();
    }
  }

  Load(Limits limits) {
    connections = new Budget(limits.connections());
    requests = new Budget(limits.requests());
    bytes = new Budget(limits.bytes());
    watches = new Budget(limits.watches());
    prefixChars =
        new Budget(
            (long) Math.max(limits.watches(), Protocol.MAX_PREFIX_CHARS) * MEAN_PREFIX_CHARS);
    arrivingBytes = new Budget(2 * limits.bytes() + Protocol.ENVELOPE_BYTES);
  }

  static RejectedException overload(String message) {
    return new RejectedException(RejectionReason.OVERLOADED, message, PAUSE);
  }

  /** Counts a failure, and returns it as the client gets it. */
  Wire.Failure report(Throwable failure) {
    if (failure instanceof RefusedException) {
      refused.increment();
    } else if (failure instanceof RejectedException it
        && it.reason() == RejectionReason.OVERLOADED) {
      overloaded.increment();
    }
    return Messages.failure(failure);
  }
}
