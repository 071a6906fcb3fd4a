package io.github.multipaxos.client.member;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.port.Budget;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.wire.Messages;
import io.github.multipaxos.client.wire.Protocol;
import io.github.multipaxos.retry.Failures;
import io.github.multipaxos.retry.LostResults;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/**
 * What the connections of a server, or of one of its endpoints, use together, and what the server
 * has counted. Thread-safe.
 */
final class Load {

  static final long MAX_UNSENT_BYTES = 64 << 20;
  static final int MEAN_PREFIX_CHARS = 128;
  static final Duration PAUSE = Duration.ofMillis(50);

  final Budget connections;
  final Budget requests;
  final Budget bytes;
  final Budget watches;
  final Budget prefixChars;
  final LongAdder essentialWatches;
  final WriteWindow writes = new WriteWindow();

  /** Large frames of which only a part has arrived. */
  final Budget arrivingBytes;

  /** What is encoded for clients, and not yet taken by their sockets. */
  final Budget unsentBytes;

  /** The results of wide windows that wait to be encoded. */
  final Budget unencodedResults;

  /** The size of the large ones among them, from when their commands are applied. */
  final Budget largeResultBytes;

  final LongAdder arrived;
  final LongAdder refused;
  final LongAdder overloaded;

  Load(Limits limits) {
    connections = new Budget(limits.connections());
    requests = new Budget(limits.requests());
    bytes = new Budget(limits.bytes());
    watches = new Budget(limits.watches());
    prefixChars =
        new Budget(
            (long) Math.max(limits.watches(), Protocol.MAX_PREFIX_CHARS) * MEAN_PREFIX_CHARS);
    arrivingBytes = new Budget(2 * limits.bytes() + Protocol.ENVELOPE_BYTES);
    unsentBytes = new Budget(MAX_UNSENT_BYTES);
    unencodedResults = new Budget(WindowOffer.MAX_COMMANDS);
    largeResultBytes = new Budget(LostResults.MAX_WAITING_BYTES);
    essentialWatches = new LongAdder();
    arrived = new LongAdder();
    refused = new LongAdder();
    overloaded = new LongAdder();
  }

  /**
   * Creates the load of one of several endpoints. The requests that wait for a group that hangs
   * must leave room for the others, so it has its own window, and half of the server's requests.
   */
  Load(Load server, Limits limits) {
    connections = server.connections;
    requests = server.requests.half(limits.requestsEach());
    bytes = server.bytes.half(limits.bytesEach());
    watches = server.watches;
    prefixChars = server.prefixChars;
    arrivingBytes = server.arrivingBytes;
    unsentBytes = server.unsentBytes;
    unencodedResults = server.unencodedResults;
    largeResultBytes = server.largeResultBytes;
    essentialWatches = server.essentialWatches;
    arrived = server.arrived;
    refused = server.refused;
    overloaded = server.overloaded;
  }

  static RejectedException overload(String message) {
    return new RejectedException(ErrorCodes.OVERLOADED, message, PAUSE);
  }

  /** Counts a failure, and returns it as the client gets it. */
  Wire.Failure report(Throwable failure) {
    if (failure instanceof RefusedException) {
      refused.increment();
    } else if (Failures.isRejected(failure, ErrorCodes.OVERLOADED)) {
      overloaded.increment();
    }
    return Messages.failure(failure);
  }
}
