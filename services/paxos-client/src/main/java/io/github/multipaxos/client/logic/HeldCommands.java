package io.github.multipaxos.client.logic;

import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.model.Bytes;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Keeps commands as they were at the call, since the caller may reuse a list or an array of one
 * that waits or is repeated. Thread-safe.
 *
 * @param <C> the command type
 */
final class HeldCommands<C> {

  /** Beyond this only a checksum waits, or one large command sent often would fill the heap. */
  static final long MAX_WAITING_BYTES = 16 << 20;

  private final Function<C, @Nullable Bytes> encoder;
  private final UnaryOperator<C> copier;
  private final AtomicLong waitingBytes = new AtomicLong();

  /** Takes {@link Link#encode} and {@link Link#copy}. */
  HeldCommands(Function<C, @Nullable Bytes> encoder, UnaryOperator<C> copier) {
    this.encoder = encoder;
    this.copier = copier;
  }

  /** Returns a command as it is now. Throws what the codec throws. */
  Held hold(C command) {
    return new Held(command);
  }

  /** One command, used by one thread at a time. */
  final class Held {
    final C command;

    private @Nullable Bytes encoded;
    private int countedBytes;
    private long checksum = -1;

    private Held(C original) {
      Bytes bytes = encoder.apply(original);
      command = bytes == null ? copier.apply(original) : original;
      if (bytes != null
          && waitingBytes.get() + bytes.size() > MAX_WAITING_BYTES
          && bytes.equals(encoder.apply(original))) { // a codec that encrypts has no checksum
        checksum = checksumOf(bytes);
      } else if (bytes != null) {
        encoded = bytes;
        countedBytes = bytes.size();
        waitingBytes.addAndGet(countedBytes);
      }
    }

    /** Reports that the command is sent, rejected or withdrawn. */
    void stopWaiting() {
      if (countedBytes > 0) {
        waitingBytes.addAndGet(-countedBytes);
        countedBytes = 0;
      }
    }

    /**
     * Returns the bytes to send; null if the link is to encode the command.
     *
     * @throws RefusedException if they are lost
     */
    @Nullable Bytes encoded() {
      if (encoded == null && checksum >= 0) {
        Bytes bytes = encoder.apply(command);
        if (bytes != null && checksumOf(bytes) != checksum) {
          throw RefusedException.invalid(
              "the command was not applied, because it was changed while it waited to be sent;"
                  + " give each command collections and arrays of its own");
        }
        encoded = bytes;
      }
      return encoded;
    }
  }

  private static long checksumOf(Bytes bytes) {
    CRC32C crc = new CRC32C();
    bytes.addTo(crc);
    return crc.getValue();
  }
}
