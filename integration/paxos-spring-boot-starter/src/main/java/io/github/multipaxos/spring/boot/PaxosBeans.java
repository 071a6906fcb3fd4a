package io.github.multipaxos.spring.boot;

import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.replica.Replica;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Imports all beans. The order matters, because conditions see only the beans before them. */
@Configuration(proxyBeanMethods = false)
@Conditional(OnProperties.Any.class)
@Import({
  MemberBeans.class,
  RemoteBeans.class,
  ClientBeans.class,
  PortBeans.class,
  HealthBeans.class,
  AdapterBeans.class,
  TransactionBeans.class
})
public final class PaxosBeans {

  PaxosBeans() {}

  @Bean
  static GenericTypes paxosGenericTypes() {
    return new GenericTypes();
  }

  @Bean
  static RecordMachines paxosRecordMachines() {
    return new RecordMachines();
  }

  @Bean
  static MissingLocks paxosMissingLocks() {
    return new MissingLocks();
  }

  @Bean
  static AheadOfTime.Build paxosAheadOfTime() {
    return new AheadOfTime.Build();
  }

  @Bean
  PaxosProperties paxosProperties(ConfigurableEnvironment environment) {
    return PaxosProperties.of(environment, AsyncLogger.of(PaxosProperties.class)::warn);
  }

  @Bean
  Bundles paxosBundles(PaxosProperties properties, ObjectProvider<SslBundles> bundles) {
    return new Bundles(properties, bundles);
  }

  @Bean
  Connection paxosConnection(
      Optional<PaxosHost> host,
      List<PaxosNode<?, ?>> nodes,
      ObjectProvider<PaxosNode<?, ?>> node,
      ObjectProvider<Endpoint<?, ?, ?>> endpoints,
      ObjectProvider<Replica<?, ?, ?>> replicas,
      List<PaxosClient<?, ?, ?>> clients,
      ObjectProvider<PaxosClient<?, ?, ?>> client,
      Optional<Coordination> coordination) {
    if (host.isPresent()) {
      endpoints.forEach(started -> {}); // as the nodes are, also if beans are lazy
      replicas.forEach(started -> {});
      return Connection.of(host.get(), coordination);
    }
    PaxosClient<?, ?, ?> primary = client.getIfUnique();
    Connection connection =
        Connection.of(
            nodes.isEmpty() ? Optional.empty() : Optional.of(node.getObject()),
            primary == null ? clients : List.of(primary),
            coordination);
    connection.health(); // a remote client opens its session now, and not in the first probe
    return connection;
  }

  @Bean
  @Lazy(false)
  SmartInitializingSingleton paxosUnusedParts(
      Connection connection, PaxosProperties properties, ConfigurableListableBeanFactory beans) {
    return new UnusedParts(connection, properties.settings(), beans);
  }

  @Bean
  @Lazy(false)
  @DependsOn("paxosConnection")
  ClosingOrder paxosClosingOrder(ConfigurableListableBeanFactory beans) {
    return new ClosingOrder(beans);
  }

  @Bean
  FailureExit paxosFailureExit(Connection connection, ConfigurableApplicationContext context) {
    return new FailureExit(connection, context);
  }

  @Bean
  LeaderTasks paxosLeaderTasks(
      Connection connection,
      Optional<Groups> groups,
      ListableBeanFactory beans,
      Environment environment) {
    return new LeaderTasks(
        connection,
        groups,
        beans.getBeansOfType(LeaderTask.class),
        environment.getProperty("spring.application.name", "application"));
  }

  @Bean
  @Lazy(false)
  TrainingRun paxosTrainingRun(ListableBeanFactory beans) {
    return new TrainingRun(beans);
  }
}
