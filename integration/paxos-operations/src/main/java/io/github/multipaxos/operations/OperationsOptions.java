package io.github.multipaxos.operations;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The settings of an {@link OperationsServer}. Immutable.
 *
 * @param listen the address to listen on; port 0 selects a free port
 * @param password what clients must send, in the {@code Authorization} header, as the password of
 *     any user or as a bearer token; empty for none. It is read as a {@link Secret}
 * @param data the data directory of the node, to report its size; empty to report none
 * @param metrics returns the text that {@code /metrics} serves, in the format of Prometheus; empty
 *     for the metrics of the node
 * @param allowsChanges whether clients may change the members, transfer the leadership, and take
 *     snapshots and backups
 * @param tls returns the context with which new connections are encrypted; empty for none
 */
public record OperationsOptions(
    InetSocketAddress listen,
    Optional<String> password,
    Optional<Path> data,
    Optional<Supplier<String>> metrics,
    boolean allowsChanges,
    Optional<Supplier<SSLContext>> tls) {

  /** The shortest password. */
  public static final int MIN_PASSWORD = 12;

  /**
   * Checks the settings.
   *
   * @throws IllegalArgumentException if other machines could connect without a password or a
   *     certificate, or if the password is too short
   */
  public OperationsOptions {
    if (listen.isUnresolved()) {
      throw new IllegalArgumentException(
          "cannot resolve the address of the operations endpoint, " + listen.getHostString());
    }
    if (password.isPresent() && password.get().length() < MIN_PASSWORD) {
      throw new IllegalArgumentException(
          "the password of the operations endpoint must have at least "
              + MIN_PASSWORD
              + " characters");
    }
    if (password.isEmpty() && tls.isEmpty() && !listen.getAddress().isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "the operations endpoint needs a password to listen on "
              + listen.getHostString()
              + ", which other machines can reach; set one, or listen on 127.0.0.1");
    }
  }

  /**
   * Creates settings for an address. If other machines can reach it, a password is required. It is
   * sent in clear text, like all answers, unless {@link #withTls} is used too.
   */
  public OperationsOptions(InetSocketAddress listen, Optional<String> password) {
    this(listen, password, Optional.empty(), Optional.empty(), false, Optional.empty());
  }

  /**
   * Creates settings for an address at which clients need a certificate that names the cluster, as
   * {@link OperationsServer} describes. Probes need none.
   *
   * @param tls returns the present context, for instance from the {@code RotatingContext} of {@code
   *     paxos-transport-netty}
   */
  public OperationsOptions(InetSocketAddress listen, Supplier<SSLContext> tls) {
    this(listen, Optional.empty(), Optional.empty(), Optional.empty(), false, Optional.of(tls));
  }

  /**
   * Returns a copy that encrypts connections, and without a password asks for a certificate of the
   * cluster.
   */
  public OperationsOptions withTls(Supplier<SSLContext> context) {
    return new OperationsOptions(
        listen, password, data, metrics, allowsChanges, Optional.of(context));
  }

  /** Returns settings for a port on the loopback interface, without a password. */
  public static OperationsOptions onPort(int port) {
    return new OperationsOptions(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), Optional.empty());
  }

  /** Returns a copy that reports the size of this data directory. */
  public OperationsOptions withData(Path directory) {
    return new OperationsOptions(
        listen, password, Optional.of(directory), metrics, allowsChanges, tls);
  }

  /**
   * Returns a copy that serves the metrics of the application, for instance {@code
   * registry::scrape}. Add those of the node with {@link NodeMetrics#bind}.
   */
  public OperationsOptions withMetrics(Supplier<String> text) {
    return new OperationsOptions(listen, password, data, Optional.of(text), allowsChanges, tls);
  }

  /**
   * Returns a copy with which the command {@code paxos} can change the members, transfer the
   * leadership, and take snapshots and backups. Without a password, every program on this machine
   * can do so too.
   */
  public OperationsOptions withChanges() {
    return new OperationsOptions(listen, password, data, metrics, true, tls);
  }

  /** Returns the settings without the password. */
  @Override
  public String toString() {
    return "OperationsOptions[listen=" + listen + ", data=" + data + "]";
  }

  /**
   * Returns the options that {@code data} and {@code status.*} describe; empty without {@code
   * status.listen}. With {@code status.tls}, the server uses the certificates of {@code tls.*},
   * which requires paxos-transport-netty.
   *
   * @throws IOException if the certificates cannot be read
   * @throws IllegalArgumentException if a value is invalid
   */
  public static Optional<OperationsOptions> from(Settings settings) throws IOException {
    return OperationsSettings.from(settings);
  }

  /**
   * Like {@link #from(Settings)}, with the context that {@code status.tls} turns on.
   *
   * @throws IllegalArgumentException if a value is invalid
   */
  public static Optional<OperationsOptions> from(
      Settings settings, Optional<Supplier<SSLContext>> ofMembers) {
    return OperationsSettings.from(settings, ofMembers);
  }
}
