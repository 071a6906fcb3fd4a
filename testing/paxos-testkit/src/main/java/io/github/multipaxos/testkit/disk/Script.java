package io.github.multipaxos.testkit.disk;

import io.github.multipaxos.Codec;
import io.github.multipaxos.testkit.simulation.RandomSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The commands of a check by slot, drawn once, so that all runs get the same ones. */
final class Script<C> {

  private final Codec<C> codec;
  private final Function<RandomSource, C> command;
  private final RandomSource random;
  private final List<List<byte[]>> batches = new ArrayList<>();

  Script(Codec<C> codec, Function<RandomSource, C> command, RandomSource random) {
    this.codec = codec;
    this.command = command;
    this.random = random;
  }

  /** Returns new copies of the two to five commands of a batch; the first batch has index 0. */
  List<C> batch(int index) {
    while (batches.size() <= index) {
      batches.add(
          Stream.generate(() -> codec.encode(command.apply(random)).clone())
              .limit(random.between(2, 5))
              .toList());
    }
    return batches.get(index).stream()
        .map(bytes -> codec.decode(ByteBuffer.wrap(bytes).asReadOnlyBuffer()))
        .toList();
  }
}
