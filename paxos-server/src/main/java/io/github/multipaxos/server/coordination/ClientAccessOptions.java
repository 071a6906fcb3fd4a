package io.github.multipaxos.server.coordination;

import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.server.TlsOptions;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import io.github.multipaxos.transport.netty.tls.RotatingContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command line options that say which clients are admitted. picocli sets the fields. */
final class ClientAccessOptions {

  private static final String PASSWORD = "PAXOS_PASSWORD";

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "A file whose first line is the password that clients need. Without the --client-tls-..."
              + " options, the certificate of this node then encrypts their connections, if it has"
              + " one. Default: the environment variable "
              + PASSWORD
              + ".")
  private @Nullable Path passwordFile;

  @Option(
      names = "--client-tls-cert-file",
      paramLabel = "FILE",
      description =
          "Encrypt the connections of clients with this certificate, which names the host that they"
              + " dial. Without a password, each client needs a certificate too. Requires"
              + " --client-tls-key-file and --client-tls-ca-cert-file.")
  private @Nullable Path certificate;

  @Option(
      names = "--client-tls-key-file",
      paramLabel = "FILE",
      description = "The private key of that certificate, not encrypted.")
  private @Nullable Path key;

  @Option(
      names = "--client-tls-ca-cert-file",
      paramLabel = "FILE",
      description =
          "The authorities of that certificate and of the clients. They must not be those of the"
              + " members, whose certificates open the whole log.")
  private @Nullable Path authorities;

  /** How clients are admitted. */
  record Access(Optional<Supplier<SSLContext>> tls, Optional<Secret> password, boolean isTrusted) {

    /** With TLS, a client needs the password if there is one, and otherwise a certificate. */
    boolean mayBeReachable() {
      return tls.isPresent() || isTrusted;
    }

    void applyTo(ClientServer.Builder<?> server) {
      tls.ifPresent(server::tls);
      password.ifPresent(server::password);
      if (isTrusted) {
        server.onTrustedNetwork();
      }
    }
  }

  /** Reads the files. Throws an {@link IllegalArgumentException} if they cannot be used. */
  Access read(TlsOptions node, Map<String, String> environment) {
    Optional<Secret> password = TlsOptions.secret(passwordFile, PASSWORD, environment);
    if (password.filter(Secret::isEmpty).isPresent()) {
      throw new IllegalArgumentException(
          "the password for clients is empty; check --password-file or " + PASSWORD);
    }
    Optional<KeyFiles> ofNode = node.tls();
    Optional<KeyFiles> own = files();
    Optional<KeyFiles> used = own.isEmpty() && password.isPresent() ? ofNode : own;
    try {
      Optional<Supplier<SSLContext>> tls =
          used.isEmpty() ? Optional.empty() : Optional.of(RotatingContext.of(used.get()));
      if (password.isEmpty() && own.isPresent() && ofNode.isPresent()) {
        requireApart(own.get().authorities(), ofNode.get().authorities());
      }
      return new Access(tls, password, node.isTrustedNetwork());
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private Optional<KeyFiles> files() {
    if (certificate == null && key == null && authorities == null) {
      return Optional.empty();
    } else if (certificate == null || key == null || authorities == null) {
      throw new IllegalArgumentException(
          "TLS for clients requires all of --client-tls-cert-file, --client-tls-key-file and"
              + " --client-tls-ca-cert-file");
    }
    return Optional.of(KeyFiles.of(certificate, key, authorities, Secret.EMPTY));
  }

  private static void requireApart(Path ofClients, Path ofMembers) throws IOException {
    if (Files.isReadable(ofMembers) && Files.mismatch(ofClients, ofMembers) < 0) {
      throw new IllegalArgumentException(
          "--client-tls-ca-cert-file has the authorities of the members, so a client could pass for"
              + " a member; give clients an authority of their own, or a password");
    }
  }
}
