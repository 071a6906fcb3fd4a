package io.github.multipaxos.testkit.simulation.suite;

import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A client with a session. It stores on disk only its session and which of its commands are
 * unanswered. It crashes and restarts all the time, retries commands that may have been applied,
 * and uses any node.
 */
final class SessionClient {

  private final long ttlMillis;
  private final boolean isWide;
  private final int window;
  private final TreeSet<Long> answered = new TreeSet<>();
  private @Nullable SessionId session;
  private long lastSequence;
  private long acknowledged;

  SessionClient(long ttlMillis, boolean isWide) {
    this.isWide = isWide;
    this.window = SessionTrial.LIMITS.maxInFlightCommands() * (isWide ? 8 : 1);
    this.ttlMillis = ttlMillis;
  }

  /** Returns the next command. */
  SessionCommand<String> next(RandomSource random) {
    SessionId held = session;
    if (held == null) {
      return new SessionCommand.Open<>(ttlMillis);
    }
    if (random.chance(0.01)) {
      session = null; // the client has lost its disk, and the session remains
      return random.chance(0.5)
          ? new SessionCommand.Close<>(held)
          : new SessionCommand.KeepAlive<>(held);
    }
    if (random.chance(0.03)) {
      return new SessionCommand.KeepAlive<>(held);
    }
    if (!isWide || random.chance(0.1)) {
      acknowledge(random);
    }
    return exec(held, sequence(random));
  }

  private void acknowledge(RandomSource random) {
    if (random.chance(0.02)) {
      acknowledged = lastSequence; // gives up its unanswered commands
    }
    while (random.chance(0.5) && answered.contains(acknowledged + 1)) {
      acknowledged++;
    }
    answered.headSet(acknowledged, true).clear();
  }

  private long sequence(RandomSource random) {
    if (random.chance(0.05)) {
      // any sequence, even one that is rejected
      return random.between(1, lastSequence + 1 + 2L * window);
    }
    boolean hasOpen = lastSequence > acknowledged;
    boolean mayGoOn = lastSequence - acknowledged < window;
    if (hasOpen && (!mayGoOn || random.chance(0.5))) {
      return random.between(acknowledged + 1, lastSequence);
    }
    return lastSequence + 1;
  }

  private SessionCommand<String> exec(SessionId held, long sequence) {
    lastSequence = Math.max(lastSequence, Math.min(sequence, acknowledged + window));
    long reported = Math.min(acknowledged, sequence - 1);
    return new SessionCommand.Exec<>(held, sequence, reported, effect(held, sequence));
  }

  /**
   * Returns a text that identifies the command. Every seventh is so long that its result is too
   * large to be kept.
   */
  static String effect(SessionId session, long sequence) {
    return session + "/" + sequence + (sequence % 7 == 0 ? "!".repeat(40) : "");
  }

  void onOpened(SessionId opened) {
    if (session == null) {
      session = opened;
      lastSequence = 0;
      acknowledged = 0;
      answered.clear();
    }
  }

  void onAnswered(SessionId of, long sequence) {
    if (of.equals(session)) {
      answered.add(sequence);
    }
  }

  void onEnded(SessionId of) {
    if (of.equals(session)) {
      session = null;
    }
  }

  Optional<SessionId> session() {
    return Optional.ofNullable(session);
  }
}
