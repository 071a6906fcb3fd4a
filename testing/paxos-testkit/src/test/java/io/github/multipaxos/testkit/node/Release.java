package io.github.multipaxos.testkit.node;

import io.github.multipaxos.Codec;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The codecs of an application whose second release has added negative numbers. */
enum Release implements Codec<Long> {
  OLD,
  NEW,
  /** The old release, with a codec that announces nothing. */
  SILENT,
  /** Announces what the old release does, but survives a command that it should never get. */
  TOLERANT;

  @Override
  public byte[] encode(Long command) {
    return Codec.longs().encode(command);
  }

  @Override
  public Long decode(ByteBuffer bytes) {
    long command = bytes.getLong();
    if (command < 0 && (this == OLD || this == SILENT)) {
      throw new IllegalArgumentException("negative numbers need the new release");
    }
    return command;
  }

  @Override
  public Set<String> names() {
    return switch (this) {
      case OLD, TOLERANT -> Set.of("positive");
      case NEW -> Set.of("positive", "negative");
      case SILENT -> Set.of();
    };
  }

  @Override
  public Function<ByteBuffer, Optional<String>> checkAgainst(Set<String> names) {
    return bytes ->
        Optional.of(bytes.getLong() < 0 ? "negative" : "positive")
            .filter(it -> !names.contains(it));
  }
}
