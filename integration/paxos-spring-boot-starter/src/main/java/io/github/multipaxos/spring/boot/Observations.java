package io.github.multipaxos.spring.boot;

import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.tracing.PaxosTracing;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.replica.Replica;
import io.micrometer.observation.ObservationRegistry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Connects each bean that is a client or a member to the application's {@code ObservationRegistry}.
 * It asks for the registry only when all singletons exist. The registry's handlers need the meters,
 * which need the member, so a client that injected the registry would close a cycle.
 */
final class Observations implements BeanPostProcessor, SmartInitializingSingleton {

  private final BeanFactory beans;

  // The rest is guarded by this.
  private final List<Object> early = new ArrayList<>();
  private boolean isStarted;
  private @Nullable ObservationRegistry registry;

  Observations(BeanFactory beans) {
    this.beans = beans;
  }

  /** Sees a bean before it gets a proxy. */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof PaxosClient || bean instanceof Endpoint || bean instanceof Replica) {
      add(bean);
    }
    return bean;
  }

  private synchronized void add(Object bean) {
    if (!isStarted) {
      early.add(bean);
    } else if (registry != null) {
      bind(bean, registry);
    }
  }

  @Override
  public void afterSingletonsInstantiated() {
    start(beans.getBeanProvider(ObservationRegistry.class).getIfUnique());
  }

  private synchronized void start(@Nullable ObservationRegistry found) {
    registry = found;
    isStarted = true;
    early.forEach(this::add);
    early.clear();
  }

  private static void bind(Object bean, ObservationRegistry registry) {
    if (bean instanceof Replica<?, ?, ?> replica) {
      bind(replica.endpoint(), registry);
    } else if (bean instanceof Endpoint<?, ?, ?> endpoint) {
      try (PaxosClient<?, ?, ?> client = endpoint.client()) { // It opens no session.
        PaxosTracing.bind(client, registry);
      }
    } else {
      try {
        PaxosTracing.bind((PaxosClient<?, ?, ?>) bean, registry);
      } catch (IllegalArgumentException e) { // A wrapper. The client in it is usually a bean too.
        AsyncLogger.of(Observations.class).debug("{}", e.getMessage());
      }
    }
  }
}
