package io.github.multipaxos.server;

import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import io.github.multipaxos.transport.netty.tls.RotatingContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command line options about the certificate of a node. picocli sets the fields. */
public final class TlsOptions {

  private static final String STORE_PASSWORD = "PAXOS_TLS_KEY_STORE_PASSWORD";

  @Option(
      names = "--tls-cert-file",
      paramLabel = "FILE",
      description =
          "Encrypt the connections between members, and let only members with a certificate"
              + " join. The certificate of this node in PEM format, with the URI paxos://CLUSTER/ID"
              + " or the host in"
              + " --members. Requires --tls-key-file and --tls-ca-cert-file. Default: no TLS.")
  private @Nullable Path certificate;

  @Option(
      names = "--tls-key-file",
      paramLabel = "FILE",
      description =
          "The private key of the certificate, not encrypted. It may be in the same file.")
  private @Nullable Path key;

  @Option(
      names = "--tls-ca-cert-file",
      paramLabel = "FILE",
      description = "The certificates of the authorities whose certificates are accepted.")
  private @Nullable Path authorities;

  @Option(
      names = "--tls-key-store",
      paramLabel = "FILE",
      description = "A PKCS #12 key store, in place of --tls-cert-file and --tls-key-file.")
  private @Nullable Path store;

  @Option(
      names = "--tls-key-store-password-file",
      paramLabel = "FILE",
      description =
          "A file whose first line is the password of the key store. Default: the environment"
              + " variable "
              + STORE_PASSWORD
              + ".")
  private @Nullable Path storePasswordFile;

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

  private @Nullable Secret storePassword; // read only once, because its file may be a pipe

  /** Returns the certificate files; empty without TLS. */
  public Optional<KeyFiles> tls() {
    if (store != null && (certificate != null || key != null)) {
      throw new IllegalArgumentException(
          "--tls-key-store replaces --tls-cert-file and --tls-key-file; give one or the other");
    }
    Path chainFile = store == null ? certificate : store;
    Path keyFile = store == null ? key : store;
    if (chainFile == null && keyFile == null && authorities == null && storePasswordFile == null) {
      return Optional.empty();
    }
    if (chainFile == null || keyFile == null || authorities == null) {
      throw new IllegalArgumentException(
          "TLS requires all of --tls-cert-file, --tls-key-file and --tls-ca-cert-file; the first two"
              + " may be replaced by --tls-key-store");
    }
    if (storePassword == null) {
      storePassword =
          secret(storePasswordFile, STORE_PASSWORD, System.getenv()).orElse(Secret.EMPTY);
    }
    return Optional.of(KeyFiles.of(chainFile, keyFile, authorities, storePassword));
  }

  /** Returns the password in a file, or else in a variable; empty if neither is given. */
  public static Optional<Secret> secret(
      @Nullable Path file, String variable, Map<String, String> environment) {
    try {
      return Secret.from(file, variable, environment);
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Returns the context with which the status page is encrypted; empty for clear text. */
  Optional<Supplier<SSLContext>> statusTls() {
    if (!isStatusEncrypted) {
      return Optional.empty();
    }
    KeyFiles files =
        tls()
            .orElseThrow(
                () -> new IllegalArgumentException("--status-tls requires the --tls-... options"));
    try {
      return Optional.of(RotatingContext.of(files));
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Returns whether other machines may connect without encryption and authentication. */
  public boolean isTrustedNetwork() {
    return isTrustedNetwork;
  }

  /** Adds the settings for the connections between members. */
  NettyOptions secure(NettyOptions options) {
    NettyOptions allowed = isTrustedNetwork ? options.onTrustedNetwork() : options;
    return tls().map(Tls::fromFiles).map(allowed::withTls).orElse(allowed);
  }
}
