package io.github.multipaxos.spring.boot;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;

/**
 * Gives the starter's beans the type arguments of the application's state machine or service, so
 * that an injection point with other arguments fails at the start, and not in a cast later.
 */
final class GenericTypes implements BeanFactoryPostProcessor {

  private static final ResolvableType[] UNKNOWN = {};

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    ResolvableType[] ofClient = ofClient(beans);
    set("paxosEndpoint", Endpoint.class, argumentsOf(ServiceMachine.class, beans), beans);
    set("paxosNode", PaxosNode.class, argumentsOf(StateMachine.class, beans), beans);
    set("paxosClient", PaxosClient.class, ofClient, beans);
    set("paxosServiceClient", PaxosClient.class, ofClient, beans);
  }

  private static void set(
      String name, Class<?> raw, ResolvableType[] types, ConfigurableListableBeanFactory beans) {
    if (types.length > 0
        && beans.containsBeanDefinition(name)
        && beans.getBeanDefinition(name) instanceof RootBeanDefinition definition
        && Objects.toString(definition.getFactoryBeanName())
            .startsWith(GenericTypes.class.getPackageName())) {
      definition.setTargetType(ResolvableType.forClassWithGenerics(raw, types));
    }
  }

  /** Returns the type arguments of the client, from the first bean that tells them. */
  static ResolvableType[] ofClient(ConfigurableListableBeanFactory beans) {
    return Stream.of(PaxosClient.class, Endpoint.class, ServiceMachine.class, Service.class)
        .map(raw -> argumentsOf(raw, beans))
        .filter(types -> types.length > 0)
        .findFirst()
        .orElse(UNKNOWN);
  }

  /** Returns the declared type arguments of the only bean of a type; none if they are unknown. */
  static ResolvableType[] argumentsOf(Class<?> raw, ConfigurableListableBeanFactory beans) {
    String[] names = beans.getBeanNamesForType(raw, true, false);
    if (names.length != 1) {
      return UNKNOWN;
    }
    ResolvableType declared =
        beans.containsBeanDefinition(names[0])
            ? beans.getMergedBeanDefinition(names[0]).getResolvableType()
            : ResolvableType.forClass(beans.getType(names[0], false));
    ResolvableType[] types = declared.as(raw).getGenerics();
    return Arrays.stream(types).allMatch(it -> it.resolve() != null) ? types : UNKNOWN;
  }
}
