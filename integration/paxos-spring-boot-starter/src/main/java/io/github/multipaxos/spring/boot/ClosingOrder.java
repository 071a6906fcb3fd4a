package io.github.multipaxos.spring.boot;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.spring.NodeCustomizer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Destroys the application's beans before the client and the node close. Spring knows only what a
 * bean injects, and a scheduler that waits for its jobs injects nothing of what they hold.
 *
 * <p>This bean is created after the client and the node, so Spring destroys it before them.
 */
final class ClosingOrder implements DisposableBean {

  /** The client, the node, and the parts that the starter looks up for them. */
  private static final List<Class<?>> LAST =
      List.of(
          Coordination.class,
          PaxosClient.class,
          Replica.class,
          Endpoint.class,
          PaxosNode.class,
          PaxosHost.class,
          ClientServer.class,
          OperationsServer.class,
          StateMachine.class,
          ServiceMachine.class,
          Service.class,
          Codec.class,
          DurableLog.class,
          Transport.class,
          Authorizer.class,
          NodeCustomizer.class,
          TestMember.class,
          ClosingOrder.class);

  private final ConfigurableListableBeanFactory beans;

  ClosingOrder(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public void destroy() {
    if (!(beans instanceof DefaultSingletonBeanRegistry registry)) {
      return;
    }
    String[] names = beans.getSingletonNames();
    Set<String> needed = neededToTheEnd(names);
    for (int i = names.length - 1; i >= 0; i--) { // Spring's own order
      Object bean = beans.getSingleton(names[i]);
      if (bean == null) {
        continue;
      }
      if (needed.contains(names[i])) {
        awaitJobs(names[i], bean);
      } else if (hasWorkAtItsEnd(names[i], bean)) {
        registry.destroySingleton(names[i]);
      }
    }
  }

  /** A state machine must keep its database until the node has closed. */
  private Set<String> neededToTheEnd(String[] names) {
    Deque<String> open = new ArrayDeque<>();
    for (String name : names) {
      Object bean = beans.getSingleton(name);
      if (LAST.stream().anyMatch(type -> type.isInstance(bean))) {
        open.add(name);
      }
    }
    for (Class<?> type : LAST) { // also the products of factory beans
      open.addAll(List.of(beans.getBeanNamesForType(type, false, false)));
    }
    Set<String> needed = new HashSet<>();
    for (String name = open.poll(); name != null; name = open.poll()) {
      if (needed.add(name)) {
        open.addAll(List.of(beans.getDependenciesForBean(name)));
      }
    }
    return needed;
  }

  /** Shuts down an executor that the node depends on; destroying it would close the node first. */
  private static void awaitJobs(String name, Object bean) {
    try {
      if (bean instanceof Executor && bean instanceof DisposableBean executor) {
        executor.destroy();
      } else if (bean instanceof SimpleAsyncTaskExecutor executor) {
        executor.close();
      }
    } catch (Exception e) {
      AsyncLogger.of(ClosingOrder.class).warn("an executor has not shut down bean={}", name, e);
    }
  }

  /** Other beans stay in the context, where a job that is finishing may look them up. */
  private boolean hasWorkAtItsEnd(String name, Object bean) {
    if (bean instanceof DisposableBean || bean instanceof AutoCloseable) {
      return true;
    }
    if (!beans.containsBeanDefinition(name)
        || !(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)) {
      return false;
    }
    String method = definition.getDestroyMethodName();
    return !definition.getExternallyManagedDestroyMethods().isEmpty() // @PreDestroy
        || (AbstractBeanDefinition.INFER_METHOD.equals(method)
            ? ClassUtils.hasMethod(bean.getClass(), "close")
                || ClassUtils.hasMethod(bean.getClass(), "shutdown")
            : StringUtils.hasLength(method));
  }
}
