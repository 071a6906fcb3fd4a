package io.github.multipaxos.benchmarks.system;

import java.util.function.Supplier;

/**
 * The size of commands and the receivers of completions.
 *
 * @param payloadBytes the size of each command
 * @param proposals receives the completions of proposals
 * @param reads receives the completions of reads
 */
public record Workload(int payloadBytes, Completions proposals, Completions reads) {

  /** Returns a command of the configured size, filled with a fixed pattern instead of zeros. */
  public byte[] payload() {
    byte[] payload = new byte[payloadBytes];
    for (int i = 0; i < payloadBytes; i++) {
      payload[i] = (byte) (i * 31 + 7);
    }
    return payload;
  }

  /** Returns a source that always gives the same {@link #payload}. */
  public Supplier<byte[]> payloads() {
    byte[] payload = payload();
    return () -> payload;
  }
}
