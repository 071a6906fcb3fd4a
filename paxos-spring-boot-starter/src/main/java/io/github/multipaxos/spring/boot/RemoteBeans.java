package io.github.multipaxos.spring.boot;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import java.io.IOException;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/** Connects to the servers, unless the application has a client of its own. */
@Configuration(proxyBeanMethods = false)
@Conditional(OnProperties.AsClient.class)
@ConditionalOnMissingBean({PaxosClient.class, Coordination.class})
final class RemoteBeans {

  private final PaxosProperties properties;
  private final Bundles bundles;
  private final ClientOptions options;

  RemoteBeans(PaxosProperties properties, Bundles bundles, ClientOptions options) {
    this.properties = properties;
    this.bundles = bundles;
    this.options = options;
  }

  @Bean
  @ConditionalOnBean(Service.class)
  PaxosClient<?, ?, ?> paxosServiceClient(Service<?, ?, ?> service) throws IOException {
    return start(service);
  }

  @Bean
  @ConditionalOnMissingBean(Service.class)
  PaxosClient<Request, Reply, Event> paxosCoordinationClient() throws IOException {
    return start(CoordinationService.SERVICE);
  }

  private <C, R, E> PaxosClient<C, R, E> start(Service<C, R, E> service) throws IOException {
    RemoteClient.Builder<C, R, E> client = RemoteClient.builder(service).options(options);
    bundles.follow("client.ssl-bundle", bundle -> {}).ifPresent(client::tls);
    return client.settings(properties.settings()).start();
  }
}
