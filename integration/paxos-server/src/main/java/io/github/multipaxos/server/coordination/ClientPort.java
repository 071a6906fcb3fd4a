package io.github.multipaxos.server.coordination;

import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.server.ServerOptions;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.transport.netty.credentials.RotatingContext;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Where clients connect and who is admitted, as far as the server adds defaults to the library. */
final class ClientPort {

  private static final int PORT = 7101;
  private static final int ABOVE_PEER_PORT = 100;

  private final ServerOptions options;
  private final Optional<Supplier<SSLContext>> tlsOfNode;
  private final InetSocketAddress address;
  private final int maxClients;

  /**
   * Whether the port opens where that of the members does, because only that network is trusted.
   */
  private final boolean isBesideMembers;

  /** Checks the settings, and reads their files. */
  ClientPort(ServerOptions options) throws IOException {
    this.options = options;
    Settings settings = options.settings();
    Optional<KeyFiles> ofNode = KeyFiles.from(settings, "tls");
    Optional<KeyFiles> own = KeyFiles.from(settings, "serve.tls");
    boolean hasPassword = options.password().isPresent();
    boolean acceptsCertificates = settings.isOn("serve.certificates") || !hasPassword;
    if (own.isEmpty()) {
      settings.refuse(
          key -> key.equals("serve.certificates") && settings.isOn(key),
          "needs the --client-tls-... options");
    } else if (acceptsCertificates && ofNode.isPresent()) {
      requireApart(own.get().authorities(), ofNode.get().authorities());
    }
    tlsOfNode =
        own.isEmpty() && hasPassword && ofNode.isPresent()
            ? Optional.of(RotatingContext.of(ofNode.get()))
            : Optional.empty();
    // With TLS, a client needs the password if there is one, and otherwise a certificate.
    boolean isEncrypted = own.isPresent() || tlsOfNode.isPresent();
    Member self = options.self();
    String host = isEncrypted || options.trustsClients() ? "0.0.0.0" : "127.0.0.1";
    isBesideMembers =
        !isEncrypted
            && options.trustsClients()
            && !isLoopback(self)
            && !settings.has("bind")
            && !settings.has("serve.listen");
    address =
        options.clientAddress(
            isLoopback(self) ? self.host() : host,
            shareAHost(options.members()) ? self.port() + ABOVE_PEER_PORT : PORT,
            isEncrypted
                ? ""
                : "the --client-tls-... options, or a password and the --tls-... options");
    maxClients = options.maxClients();
    ClientServer.check(settings);
  }

  private static void requireApart(Path ofClients, Path ofMembers) throws IOException {
    if (Files.isReadable(ofClients)
        && Files.isReadable(ofMembers)
        && Files.mismatch(ofClients, ofMembers) < 0) {
      throw new IllegalArgumentException(
          "--client-tls-ca-cert-file has the authorities of the members, so a client could pass for"
              + " a member; give clients an authority of their own, or a password");
    }
  }

  ClientServer start(Endpoint<?, ?, ?> endpoint) throws IOException {
    ClientServer.Builder<?> server = ClientServer.builder(endpoint);
    if (!addresses().isEmpty()) {
      server.clientAddresses(addresses());
    }
    tlsOfNode.ifPresent(server::tls);
    if (options.trustsClients()) {
      server.onTrustedNetwork();
    }
    return server
        .settings(options.settings())
        .bind(isBesideMembers ? hostOfMembers() : address.getHostString())
        .port(port())
        .maxConnections(maxClients)
        .start();
  }

  private String hostOfMembers() {
    return options
        .settings()
        .get("listen", it -> Values.address(it).getHostString())
        .orElse(options.self().host());
  }

  /** Decides by the text, because the names of members may resolve only later. */
  private static boolean isLoopback(Member member) {
    return member.host().matches("(?i)localhost|127(\\.\\d+){3}|::1");
  }

  private static boolean shareAHost(Members members) {
    List<String> hosts = members.all().stream().map(it -> isLoopback(it) ? "" : it.host()).toList();
    return Set.copyOf(hosts).size() < hosts.size();
  }

  int port() {
    return address.getPort();
  }

  /** Returns the addresses that neither the settings give, nor the library can derive. */
  String addresses() {
    if (port() == 0
        || !shareAHost(options.members())
        || options.settings().has("serve.addresses")) {
      return "";
    }
    List<String> addresses = new ArrayList<>();
    for (Member member : options.members().all()) {
      int shifted = member.port() + port() - options.self().port();
      if (shifted > 0 && shifted <= 65_535) {
        addresses.add(
            member.id() + "=" + new Member(member.id(), member.host(), shifted).address());
      }
    }
    return String.join(",", addresses);
  }
}
