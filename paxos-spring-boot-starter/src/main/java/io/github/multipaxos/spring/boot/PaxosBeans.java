package io.github.multipaxos.spring.boot;

import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.logging.AsyncLogger;
import java.util.Optional;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.ssl.SslBundles;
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
  PaxosProperties paxosProperties(ConfigurableEnvironment environment) {
    return PaxosProperties.of(environment, AsyncLogger.of(PaxosProperties.class)::warn);
  }

  @Bean
  Bundles paxosBundles(PaxosProperties properties, ObjectProvider<SslBundles> bundles) {
    return new Bundles(properties, bundles);
  }

  @Bean
  Connection paxosConnection(
      Optional<PaxosNode<?, ?>> node,
      Optional<PaxosClient<?, ?, ?>> client,
      Optional<Coordination> coordination) {
    Connection connection = Connection.of(node, client, coordination);
    connection.health(); // a remote client opens its session now, and not in the first probe
    return connection;
  }

  @Bean
  @Lazy(false)
  @DependsOn("paxosConnection")
  ClosingOrder paxosClosingOrder(ConfigurableListableBeanFactory beans) {
    return new ClosingOrder(beans);
  }

  @Bean
  LeaderTasks paxosLeaderTasks(
      Connection connection, ListableBeanFactory beans, Environment environment) {
    return new LeaderTasks(
        connection,
        beans.getBeansOfType(LeaderTask.class),
        environment.getProperty("spring.application.name", "application"));
  }
}
