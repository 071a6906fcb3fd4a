package io.github.multipaxos.spring.boot;

import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.operations.InDoubtStatus;
import io.github.multipaxos.operations.LockStatus;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.spring.boot.Groups.Served;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.development.DevelopmentSettings;
import io.github.multipaxos.text.parse.Values;
import io.github.multipaxos.text.unused.UnusedSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ApplicationContext;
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
      ObjectProvider<Endpoint<?, ?, ?>> endpoint,
      Optional<Groups> groups,
      Connection connection,
      ObjectProvider<Authorizer<?>> authorizer,
      PaxosProperties properties,
      Bundles bundles)
      throws IOException {
    List<Served> served =
        groups.isPresent()
            ? groups.get().served()
            : Optional.<Endpoint<?, ?, ?>>ofNullable(endpoint.getIfAvailable())
                .or(() -> connection.coordination().flatMap(Coordination::endpoint))
                .map(it -> new Served(it, authorizer.getIfAvailable(Authorizer::allowingAll)))
                .stream()
                .toList();
    if (served.isEmpty()) {
      throw new IllegalArgumentException(
          "paxos.serve.* needs a ServiceMachine or coordination; a plain StateMachine has no"
              + " clients");
    }
    ClientServer.Builder<?> server = ClientServer.builder(served.get(0).endpoint());
    server.authorizer((Authorizer) served.get(0).rules());
    for (Served other : served.subList(1, served.size())) {
      server.add((Endpoint) other.endpoint(), (Authorizer) other.rules());
    }
    if (TrainingRun.isOn()) {
      return server.port(0).start();
    }
    configure(server, properties.settings(), bundles);
    return server.start();
  }

  private static void configure(ClientServer.Builder<?> server, Settings settings, Bundles bundles)
      throws IOException {
    if (!UnusedSettings.opensClientPort(settings)) {
      settings.refuse(
          key -> key.startsWith("serve."),
          "is for the port of remote clients; remove it, or open that port with paxos.serve.listen");
    }
    boolean hasPassword =
        settings.secret("serve.password").or(() -> settings.secret("password")).isPresent();
    boolean needsAuthority = settings.isOn("serve.certificates") || !hasPassword;
    bundles
        .follow("serve.ssl-bundle", bundle -> Bundles.requireStores(bundle, needsAuthority))
        .ifPresent(server::tls);
    server.settings(settings);
    boolean isPlain = !settings.has("serve.ssl-bundle") && !settings.has("serve.tls");
    if (isPlain && settings.isOn("serve.certificates")) {
      throw new IllegalArgumentException("paxos.serve.certificates needs paxos.serve.ssl-bundle");
    }
    for (String key : List.of("serve.listen", "serve.http.listen")) {
      settings
          .get(key, Values::address)
          .ifPresent(it -> check(key, it, !isPlain || settings.isOn("serve.trusted-network")));
    }
  }

  private static void check(String key, InetSocketAddress listen, boolean mayBePublic) {
    if (listen.getPort() == 0) {
      throw new IllegalArgumentException(
          "paxos." + key + " needs a host and a port, such as 127.0.0.1:7101");
    } else if (!mayBePublic && !listen.isUnresolved() && !listen.getAddress().isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "other machines can reach paxos."
              + key
              + "; set paxos.serve.ssl-bundle, or paxos.serve.trusted-network if nobody else can"
              + " reach or read that network");
    }
  }

  /** Comes first: once the port's own bean is declared, the condition no longer holds. */
  @Bean
  @Conditional(OnProperties.StatusPort.class)
  @ConditionalOnMissingBean(OperationsServer.class)
  EarlyStatus paxosEarlyStatus(
      PaxosProperties properties, Bundles bundles, ApplicationContext context) throws IOException {
    Settings settings = TrainingRun.isOn() ? Settings.of(Map.of()) : properties.settings();
    return new EarlyStatus(operations(settings, bundles), settings, context);
  }

  @Bean
  @Conditional(OnProperties.StatusPort.class)
  @ConditionalOnMissingBean
  OperationsServer paxosOperationsServer(
      Connection connection, EarlyStatus early, PaxosProperties properties) throws IOException {
    boolean showsRows = DevelopmentSettings.showsRows(properties.settings());
    OperationsServer page = early.handOver(connection);
    if (showsRows) {
      page.showRows();
    }
    connection.coordination().ifPresent(it -> LockStatus.of(it).addTo(page));
    connection.coordination().ifPresent(it -> InDoubtStatus.of(it).addTo(page));
    return page;
  }

  private static OperationsOptions operations(Settings settings, Bundles bundles)
      throws IOException {
    if (TrainingRun.isOn()) {
      return OperationsOptions.onPort(0);
    }
    Optional<Supplier<SSLContext>> bundle =
        settings.isOn("status.tls") ? bundles.ofMembers() : Optional.empty();
    return (bundle.isEmpty()
            ? OperationsOptions.from(settings)
            : OperationsOptions.from(settings, bundle))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "paxos.status.* needs paxos.status.listen, such as 127.0.0.1:8081"));
  }
}
