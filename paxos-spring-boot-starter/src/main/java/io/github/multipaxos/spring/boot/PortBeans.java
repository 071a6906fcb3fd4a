package io.github.multipaxos.spring.boot;

import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.OperationsSettings;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.Values;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** The optional ports of a member. */
@Configuration(proxyBeanMethods = false)
@Lazy(false) // nobody injects a port
final class PortBeans {

  @Bean
  @Conditional(OnProperties.ClientPort.class)
  @ConditionalOnMissingBean
  @SuppressWarnings({"unchecked", "rawtypes"}) // the application declares its authorizer's type
  ClientServer paxosClientServer(
      Optional<Endpoint<?, ?, ?>> endpoint,
      Connection connection,
      ObjectProvider<Authorizer<?>> authorizer,
      PaxosProperties properties,
      Bundles bundles)
      throws IOException {
    Endpoint<?, ?, ?> served =
        endpoint
            .or(() -> connection.coordination().flatMap(Coordination::endpoint))
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "paxos.serve.* needs a ServiceMachine or coordination; a plain"
                            + " StateMachine has no clients"));
    ClientServer.Builder<?> server = ClientServer.builder(served);
    authorizer.ifAvailable(rules -> server.authorizer((Authorizer) rules));
    configure(server, properties, bundles);
    return server.start();
  }

  private static void configure(
      ClientServer.Builder<?> server, PaxosProperties properties, Bundles bundles) {
    InetSocketAddress listen =
        properties
            .get("serve.listen", Values::address)
            .filter(address -> address.getPort() != 0)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "paxos.serve.listen needs a host and a port, such as 127.0.0.1:7101"));
    server.bind(listen.getHostString()).port(listen.getPort());
    properties.apply("serve.addresses", server::clientAddresses);
    properties.apply("serve.password", text -> server.password(Secret.of(text)));
    boolean acceptsCertificates = properties.get("serve.certificates", Values::bool).orElse(false);
    boolean needsAuthority = acceptsCertificates || !properties.hasOwn("serve.password");
    Optional<Supplier<SSLContext>> tls =
        bundles.follow("serve.ssl-bundle", bundle -> Bundles.requireStores(bundle, needsAuthority));
    tls.ifPresent(server::tls);
    if (acceptsCertificates) {
      if (tls.isEmpty()) {
        throw new IllegalArgumentException("paxos.serve.certificates needs paxos.serve.ssl-bundle");
      }
      server.acceptCertificates();
    }
    if (properties.get("serve.trusted-network", Values::bool).orElse(false)) {
      server.onTrustedNetwork();
    } else if (tls.isEmpty() && !listen.getAddress().isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "other machines can reach paxos.serve.listen; set paxos.serve.ssl-bundle, or"
              + " paxos.serve.trusted-network if nobody else can reach or read that network");
    }
  }

  @Bean
  @Conditional(OnProperties.StatusPort.class)
  @ConditionalOnMissingBean
  OperationsServer paxosOperationsServer(
      Connection connection, PaxosProperties properties, Bundles bundles) throws IOException {
    return OperationsServer.start(
        connection.nodeFor("paxos.status.listen"), operations(properties.settings(), bundles));
  }

  private static OperationsOptions operations(Settings settings, Bundles bundles)
      throws IOException {
    InetSocketAddress listen =
        settings
            .get("status.listen", Values::address)
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "paxos.status.* needs paxos.status.listen, such as 127.0.0.1:8081"));
    Optional<Supplier<SSLContext>> bundle =
        settings.get("status.tls", Values::bool).orElse(false)
            ? bundles.ofMembers()
            : Optional.empty();
    return bundle.isEmpty()
        ? OperationsSettings.from(settings).orElseThrow()
        : new OperationsOptions(
            listen,
            settings.secret("status.password").map(Secret::revealSource),
            settings.path("data"),
            Optional.empty(),
            settings.get("status.changes", Values::bool).orElse(false),
            bundle);
  }
}
