package io.github.multipaxos.examples.kv;

import io.github.multipaxos.examples.kv.resp.ClientSecurity;
import io.github.multipaxos.examples.kv.resp.Password;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.tls.PemFiles;
import io.github.multipaxos.transport.netty.tls.RotatingContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command line options about encryption and authentication. picocli sets the fields. */
final class SecurityOptions {

  @Option(
      names = "--tls-cert-file",
      paramLabel = "FILE",
      description =
          "Encrypt the connections of members and clients, and let only members with a certificate"
              + " join. The certificate of this node in PEM format, with the URI paxos://CLUSTER/ID"
              + " or the host in"
              + " --members. Requires --tls-key-file and --tls-ca-cert-file. Default: no TLS.")
  private @Nullable Path certificate;

  @Option(
      names = "--tls-key-file",
      paramLabel = "FILE",
      description =
          "The private key of the certificate: PKCS #8 in PEM format, without a password.")
  private @Nullable Path key;

  @Option(
      names = "--tls-ca-cert-file",
      paramLabel = "FILE",
      description = "The certificates of the authorities whose certificates are accepted.")
  private @Nullable Path authorities;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "A file whose first line is the password for clients. Default: the environment variable"
              + " KV_PASSWORD; without it, clients need no password.")
  private @Nullable Path passwordFile;

  @Option(
      names = "--trusted-network",
      description =
          "Allow connections from other machines without encryption and authentication. Only for"
              + " networks that no one else can reach.")
  private boolean isTrustedNetwork;

  @Option(
      names = "--status-tls",
      description =
          "Encrypt the status page with the certificate of this node. Clients then show a"
              + " certificate of one of the authorities, or the password.")
  private boolean isStatusEncrypted;

  /** Returns the certificate files; empty without TLS. */
  Optional<PemFiles> tls() {
    if (certificate == null && key == null && authorities == null) {
      return Optional.empty();
    }
    if (certificate == null || key == null || authorities == null) {
      throw new IllegalArgumentException(
          "TLS requires all of --tls-cert-file, --tls-key-file and --tls-ca-cert-file");
    }
    return Optional.of(new PemFiles(certificate, key, authorities));
  }

  /** Returns the context with which the status page is encrypted; empty for clear text. */
  Optional<Supplier<SSLContext>> statusTls() {
    if (!isStatusEncrypted) {
      return Optional.empty();
    }
    PemFiles files =
        tls()
            .orElseThrow(
                () -> new IllegalArgumentException("--status-tls requires the --tls-... options"));
    try {
      return Optional.of(new RotatingContext(files));
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /**
   * Returns the settings for clients.
   *
   * @param host the address on which the server listens for clients
   * @param environment the environment variables
   */
  ClientSecurity clients(String host, Map<String, String> environment) {
    ClientSecurity security = new ClientSecurity(tls(), password(environment));
    InetAddress address = new InetSocketAddress(host, 0).getAddress(); // null if unknown
    boolean isReachable = address != null && !address.isLoopbackAddress();
    boolean isSafe = security.tls().isPresent() && security.password().isPresent();
    if (isReachable && !isSafe && !isTrustedNetwork) {
      throw new IllegalArgumentException(
          "--bind "
              + host
              + " lets other machines connect; set a password and the --tls-... options, or"
              + " --trusted-network if no one else can reach this machine");
    }
    return security;
  }

  private Optional<Password> password(Map<String, String> environment) {
    if (passwordFile == null) {
      return Optional.ofNullable(environment.get("KV_PASSWORD")).map(Password::new);
    }
    try (BufferedReader file = Files.newBufferedReader(passwordFile)) {
      String line = file.readLine();
      return Optional.of(new Password(line == null ? "" : line));
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read --password-file: " + e, e);
    }
  }

  /** Adds the settings for the connections between members. */
  NettyOptions secure(NettyOptions options) {
    NettyOptions allowed = isTrustedNetwork ? options.onTrustedNetwork() : options;
    return tls()
        .map(it -> Tls.fromPem(it.certificateChain(), it.privateKey(), it.authorities()))
        .map(allowed::withTls)
        .orElse(allowed);
  }
}
