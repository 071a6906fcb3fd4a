package io.github.multipaxos.spring.boot;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import java.util.List;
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
    if (AheadOfTime.isBuilding()) {
      // The code that Spring generates in this package could not name types that are not public.
      return;
    }
    ResolvableType[] ofClient = ofClient(beans);
    set("paxosEndpoint", Endpoint.class, argumentsOf(ServiceMachine.class, beans), beans);
    set("paxosReplicaEndpoint", Endpoint.class, argumentsOf(ServiceMachine.class, beans), beans);
    MemberKind.onlyRecordMachine(beans)
        .ifPresent(
            it -> set("paxosReplica", Replica.class, it.argumentsAs(ReplicaMachine.class), beans));
    set("paxosNode", PaxosNode.class, argumentsOf(StateMachine.class, beans), beans);
    set("paxosClient", PaxosClient.class, ofClient, beans);
    set("paxosEndpointClient", PaxosClient.class, ofClient, beans);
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
    List<Declared> all = Declared.all(raw, beans);
    return all.size() == 1 ? all.get(0).argumentsAs(raw) : UNKNOWN;
  }

  /** Returns a type with arguments, which fits any if they are unknown. */
  static ResolvableType of(Class<?> raw, ResolvableType[] arguments) {
    return arguments.length == 0
        ? ResolvableType.forRawClass(raw)
        : ResolvableType.forClassWithGenerics(raw, arguments);
  }
}
