package io.github.multipaxos.examples.register;

import io.github.multipaxos.examples.local.CuttableTransport;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.register.WriteOnceRegister;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A running node of a story.
 *
 * @param id the node's id
 * @param register the node's register
 * @param transport the node's transport, which can drop messages
 */
record StoryNode(NodeId id, WriteOnceRegister<String> register, CuttableTransport transport) {

  /** Proposes a value for a key, waits, and returns the value that was chosen for the key. */
  String decide(String key, String value) throws InterruptedException {
    return StoryTimeout.answer(this + " to decide on " + key, claim(key, value));
  }

  /** Proposes a value for a key without waiting. Completes with the value that was chosen. */
  CompletableFuture<String> claim(String key, String value) {
    return register.decide(key, value, StoryTimeout.LIMIT);
  }

  /** Proposes a value for a key with a timeout that may be too short. */
  CompletableFuture<String> claim(String key, String value, Duration timeout) {
    return register.decide(key, value, timeout);
  }

  /** Returns the value of a key, or {@code "not decided"} if none was chosen. */
  String read(String key) throws InterruptedException {
    return StoryTimeout.answer(this + " to read " + key, register.read(key, StoryTimeout.LIMIT))
        .orElse("not decided");
  }

  @Override
  public String toString() {
    return "node " + id;
  }
}
