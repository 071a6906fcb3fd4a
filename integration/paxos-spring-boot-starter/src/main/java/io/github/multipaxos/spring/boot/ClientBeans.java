package io.github.multipaxos.spring.boot;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.replica.Replica;
import java.util.Objects;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ResolvableType;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Derives the node, a client and coordination from an endpoint, or from a remote client. */
@Configuration(proxyBeanMethods = false)
final class ClientBeans {

  @Bean
  @ConditionalOnMissingBean
  ClientOptions paxosClientOptions(PaxosProperties properties) {
    return ClientOptions.defaults().with(properties.settings());
  }

  @Bean(destroyMethod = "") // the replica closes it
  @ConditionalOnSingleCandidate(Replica.class)
  @ConditionalOnMissingBean({Endpoint.class, Groups.class})
  Endpoint<?, ?, ?> paxosReplicaEndpoint(Replica<?, ?, ?> replica) {
    return replica.endpoint();
  }

  @Bean(destroyMethod = "") // the endpoint closes it, after its clients
  @ConditionalOnSingleCandidate(Endpoint.class)
  @ConditionalOnMissingBean({PaxosNode.class, Groups.class})
  PaxosNode<?, ?> paxosEndpointNode(Endpoint<?, ?, ?> endpoint) {
    return endpoint.node();
  }

  @Bean
  @ConditionalOnSingleCandidate(Endpoint.class)
  @ConditionalOnMissingBean({PaxosClient.class, Coordination.class, Groups.class})
  PaxosClient<?, ?, ?> paxosClient(
      Endpoint<?, ?, ?> endpoint, ClientOptions options, PaxosProperties properties) {
    return endpoint.client(options.with(properties.settings()));
  }

  /** The application's own Coordination is no client of its state machine. */
  @Bean
  @ConditionalOnBean({NodeSetup.class, ServiceMachine.class})
  @ConditionalOnMissingBean({PaxosClient.class, Groups.class})
  PaxosClient<?, ?, ?> paxosEndpointClient(
      Endpoint<?, ?, ?> endpoint, ClientOptions options, PaxosProperties properties) {
    return paxosClient(endpoint, options, properties);
  }

  @Bean
  @Conditional(OnCoordination.class)
  @ConditionalOnMissingBean(Coordination.class)
  @SuppressWarnings("unchecked") // the condition has checked the types
  Coordination paxosCoordination(PaxosClient<?, ?, ?> client) {
    return Coordination.over((PaxosClient<Request, Reply, Event>) client);
  }

  /** Matches if the client is one of the coordination service. */
  static final class OnCoordination extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata unused) {
      ResolvableType[] types =
          GenericTypes.ofClient(Objects.requireNonNull(context.getBeanFactory()));
      return new ConditionOutcome(
          types.length > 0 && types[0].toClass() == Request.class,
          "needs a client of the coordination service");
    }
  }
}
