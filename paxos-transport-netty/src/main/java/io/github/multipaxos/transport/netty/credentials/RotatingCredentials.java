package io.github.multipaxos.transport.netty.credentials;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.transport.netty.tls.InvalidCredentialsException;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reads credentials from three files, and reloads them when the files are replaced. Changes take
 * effect together, once two consecutive reloads have read the same contents and those contents pass
 * validation. The previous credentials stay in use until the changes take effect. Unreadable or
 * invalid files cause a warning.
 *
 * <p>Thread-safe. The owner calls {@link #reload} periodically, on a thread that may block on disk
 * I/O.
 */
public final class RotatingCredentials {

  private static final Logger LOG = AsyncLogger.of(RotatingCredentials.class);

  private final KeyFiles files;
  private final Credentials.Use use;
  private final Clock clock;
  private final Predicate<X509Certificate> isOwn;
  private volatile Credentials current;
  private Credentials.Contents used;
  private Credentials.Contents latest;
  private @Nullable String warning;

  private RotatingCredentials(
      KeyFiles files, Credentials.Use use, Clock clock, Predicate<X509Certificate> isOwn)
      throws IOException {
    this.files = files;
    this.use = use;
    this.clock = clock;
    this.isOwn = isOwn;
    this.used = Credentials.Contents.read(files);
    this.latest = used;
    this.current = Credentials.parse(files, used, use, clock.instant());
    if (validity().isNegative()) {
      LOG.warn(
          "{} of the authority expired at {}; members accept it, but other programs do not; replace"
              + " it in {}",
          Chains.name(current.firstToExpire()),
          Chains.expiry(current.firstToExpire()),
          files.authorities());
    }
  }

  /**
   * Reads the files for the first time. If {@code isOwn} rejects the certificate, logs a warning
   * but still uses it, because peers may know this node under a different name. Reloading is
   * stricter: it never replaces a certificate that {@code isOwn} accepts with one that {@code
   * isOwn} rejects.
   *
   * @param isOwn returns whether a certificate belongs to this node
   * @throws InvalidCredentialsException if the contents cannot be used
   * @throws IOException if a file cannot be read
   */
  public static RotatingCredentials read(PemFiles files, Predicate<X509Certificate> isOwn)
      throws IOException {
    return ofMember(files, isOwn);
  }

  /**
   * Like {@link #read(PemFiles, Predicate)}, for files of any format.
   *
   * @throws IOException if a file cannot be read or used
   */
  public static RotatingCredentials ofMember(KeyFiles files, Predicate<X509Certificate> isOwn)
      throws IOException {
    RotatingCredentials read =
        new RotatingCredentials(files, Credentials.Use.BOTH, Clock.systemUTC(), isOwn);
    if (!isOwn.test(read.current.certificate())) {
      LOG.warn("{}; if peers refuse it, replace it", read.foreign(read.current));
    }
    return read;
  }

  /**
   * Reads the files for the first time, without checking the names in the certificate.
   *
   * @throws InvalidCredentialsException if the contents cannot be used
   * @throws IOException if a file cannot be read
   */
  public static RotatingCredentials read(PemFiles files) throws IOException {
    return of(files);
  }

  /**
   * Like {@link #read(PemFiles)}, for files of any format. The certificate may be one for servers
   * only, or for clients only.
   *
   * @throws IOException if a file cannot be read or used
   */
  public static RotatingCredentials of(KeyFiles files) throws IOException {
    return new RotatingCredentials(
        files, Credentials.Use.EITHER, Clock.systemUTC(), certificate -> true);
  }

  private String foreign(Credentials credentials) {
    return "the certificate in "
        + files.certificateChain()
        + " does not name this node, but "
        + CertificateNames.describe(credentials.certificate());
  }

  /** Returns the credentials to be used for new connections. */
  public Credentials current() {
    return current;
  }

  /** Returns the time until a certificate of the current chain expires; negative if one has. */
  public Duration validity() {
    return Duration.between(clock.instant(), Chains.expiry(current.firstToExpire()));
  }

  /**
   * Reloads the files. Changed contents take effect once two consecutive calls have read the same
   * valid contents.
   */
  public synchronized void reload() {
    try {
      Credentials.Contents found = Credentials.Contents.read(files);
      boolean isComplete = found.equals(latest);
      latest = found;
      if (found.equals(used)) {
        warning = null;
      } else if (isComplete) {
        Credentials next = Credentials.parse(files, found, use, clock.instant());
        if (isOwn.test(current.certificate()) && !isOwn.test(next.certificate())) {
          throw new InvalidCredentialsException(foreign(next), null);
        }
        current = next;
        used = found;
        warning = null;
        LOG.info(
            "uses a new certificate file={} serial={} expires={}",
            files.certificateChain(),
            current.certificate().getSerialNumber().toString(16),
            Chains.expiry(current.firstToExpire()));
      }
    } catch (IOException e) {
      warn(String.valueOf(e.getMessage()));
    }
  }

  /** Logs why a reload failed, unless the previous warning gave the same reason. */
  private void warn(String reason) {
    if (!Objects.equals(reason, warning)) {
      warning = reason;
      LOG.warn(
          "keeps the previous certificate expires={} reason=\"{}\"; correct the files, they are read"
              + " again",
          Chains.expiry(current.firstToExpire()),
          reason);
    }
  }
}
