package io.github.multipaxos.examples.kv;

import io.github.multipaxos.examples.kv.resp.ClientSecurity;
import io.github.multipaxos.examples.kv.resp.Password;
import io.github.multipaxos.server.ListenOptions;
import io.github.multipaxos.server.TlsOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line options about encryption and authentication. picocli sets the fields. */
final class SecurityOptions {

  @Mixin private final TlsOptions tls = new TlsOptions();

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "A file whose first line is the password for clients. Default: the environment variable"
              + " KV_PASSWORD; without it, clients need no password.")
  private @Nullable Path passwordFile;

  TlsOptions tls() {
    return tls;
  }

  /**
   * Returns the settings for clients.
   *
   * @param host the address on which the server listens for clients
   * @param environment the environment variables
   */
  ClientSecurity clients(String host, Map<String, String> environment) {
    ClientSecurity security = new ClientSecurity(tls.tls(), password(environment));
    boolean isSafe = security.tls().isPresent() && security.password().isPresent();
    if (ListenOptions.isReachable(host) && !isSafe && !tls.isTrustedNetwork()) {
      throw new IllegalArgumentException(
          "--bind "
              + host
              + " lets other machines connect; set a password and the --tls-... options, or"
              + " --trusted-network if no one else can reach this machine");
    }
    return security;
  }

  private Optional<Password> password(Map<String, String> environment) {
    return TlsOptions.secret(passwordFile, "KV_PASSWORD", environment).map(Password::new);
  }
}
