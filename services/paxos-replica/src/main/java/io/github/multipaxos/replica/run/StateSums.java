package io.github.multipaxos.replica.run;

import io.github.multipaxos.codec.cbor.StateSample;
import io.github.multipaxos.wrapper.ComponentSums;
import io.github.multipaxos.wrapper.Sampler.Digest;
import io.github.multipaxos.wrapper.Sampler.Values;
import io.github.multipaxos.wrapper.TableValues;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The sums of the components of a state without tables, which counts as one row (rule RL4). They
 * are computed from each copy that is hashed. Called by the thread that applies commands.
 */
final class StateSums {

  /** A state with more bytes has no sums, because they need all its bytes in one array. */
  private static final long MAX_BYTES = Math.min(1 << 29, Runtime.getRuntime().maxMemory() / 32);

  private final @Nullable ComponentSums none;
  private Sample newest = new Sample();
  private Sample previous = newest;

  /** The sums of a copy, which another thread may compute. */
  static final class Sample {
    private @Nullable Values takenAt;
    private volatile List<TableValues> tables = List.of();
    private volatile @Nullable Digest digest;

    void finish(Digest of, List<TableValues> values) {
      tables = values;
      digest = of;
    }
  }

  /** Creates the sums of a state; for null, it has none. */
  StateSums(@Nullable ComponentSums none) {
    this.none = none;
  }

  /** Returns the values of a copy with a digest, or none. Called by any thread. */
  List<TableValues> of(Supplier<StateSample> copy, long digest) {
    if (none == null) {
      return List.of();
    }
    ByteArrayOutputStream bytes =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] more, int from, int length) {
            if ((long) count + length > MAX_BYTES) {
              throw new IllegalArgumentException("the state is too large");
            }
            super.write(more, from, length);
          }
        };
    try {
      copy.get().writeTo(bytes);
    } catch (RuntimeException e) {
      return List.of(); // The next check warns of a state that cannot be stored.
    }
    return List.of(
        new TableValues(TableValues.WHOLE_STATE, digest, none.after(0, null, bytes.toByteArray())));
  }

  /** Notes that the state is being copied for the hash that is due. */
  Sample begin() {
    previous = newest;
    newest = new Sample();
    return newest;
  }

  /** Returns the values of the sample with a digest. Called at each hash, with its slot. */
  Values inSample(Digest digest, long slot, long commands) {
    if (newest.takenAt == null) {
      newest.takenAt = new Values(slot, commands, List.of());
    }
    Sample sample = digest.equals(newest.digest) ? newest : previous;
    Values at = sample.takenAt;
    return at != null && digest.equals(sample.digest)
        ? new Values(at.slot(), at.commands(), sample.tables)
        : Values.NONE;
  }
}
