package io.github.multipaxos.examples.kv.store;

import io.github.multipaxos.Codec;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;

/** Adds sessions to the key-value store. */
public final class KvSessions {

  /** The limits on sessions. All nodes must use the same limits, and they must never change. */
  public static final SessionLimits LIMITS = SessionLimits.defaults();

  private KvSessions() {}

  /** Returns a state machine that adds sessions to the given one. */
  public static SessionMachine<KvCommand, Reply> around(KvStateMachine machine) {
    return new SessionMachine<>(machine, new ReplyCodec(), LIMITS);
  }

  /** Returns the codec for the commands of the state machine with sessions. */
  public static Codec<SessionCommand<KvCommand>> codec() {
    return SessionCommand.codec(new KvCodec());
  }
}
