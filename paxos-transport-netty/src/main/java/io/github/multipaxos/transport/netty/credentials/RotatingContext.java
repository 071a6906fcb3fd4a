package io.github.multipaxos.transport.netty.credentials;

import io.github.multipaxos.transport.netty.tls.InvalidCredentialsException;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Supplies an {@link SSLContext} with the certificate of a node, for use by the node's HTTP
 * endpoint and by clients of that endpoint. Reloads the files on demand, at most once every ten
 * seconds. Thread-safe.
 */
public final class RotatingContext implements Supplier<SSLContext> {

  private static final long PERIOD_NANOS = Duration.ofSeconds(10).toNanos();

  private final RotatingCredentials credentials;
  private final LongSupplier nanos;
  private Credentials used;
  private SSLContext context;
  private long lastNanos;

  /**
   * Reads the files for the first time.
   *
   * @throws InvalidCredentialsException if the contents cannot be used
   * @throws IOException if a file cannot be read
   */
  public RotatingContext(PemFiles files) throws IOException {
    this(files, System::nanoTime);
  }

  /**
   * Reads files of any format for the first time.
   *
   * @throws IOException if a file cannot be read or used
   */
  public static RotatingContext of(KeyFiles files) throws IOException {
    return new RotatingContext(files, System::nanoTime);
  }

  RotatingContext(KeyFiles files, LongSupplier nanos) throws IOException {
    this.nanos = nanos;
    this.lastNanos = nanos.getAsLong();
    this.credentials = RotatingCredentials.of(files);
    this.used = credentials.current();
    this.context = used.context();
  }

  @Override
  public synchronized SSLContext get() {
    long now = nanos.getAsLong();
    if (now - lastNanos >= PERIOD_NANOS) {
      if (now - lastNanos >= 2 * PERIOD_NANOS) {
        credentials.reload(); // new files take two readings, and the old ones may have expired
      }
      lastNanos = now;
      credentials.reload();
      use(credentials.current());
    }
    return context;
  }

  /**
   * Returns the time until a certificate of the current chain expires; negative if one has. Reads
   * no file.
   */
  public Duration validity() {
    return credentials.validity();
  }

  private void use(Credentials next) {
    if (next != used) {
      context = next.context();
      used = next;
    }
  }
}
