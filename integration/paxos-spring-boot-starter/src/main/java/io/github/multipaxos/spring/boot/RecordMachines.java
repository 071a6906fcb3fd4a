package io.github.multipaxos.spring.boot;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.ReplicaMachine;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/** Gets from a {@link RecordMachine} what other state machines declare in their service bean. */
final class RecordMachines implements BeanFactoryPostProcessor {

  /** With it, a proxy is a subclass, also where Spring would only implement the interfaces. */
  private static final String KEEP_CLASS =
      "org.springframework.aop.framework.autoproxy.AutoProxyUtils.preserveTargetClass";

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    for (Declared machine : Declared.candidates(ReplicaMachine.class, beans)) {
      if (beans.containsBeanDefinition(machine.name())) {
        beans.getBeanDefinition(machine.name()).setAttribute(KEEP_CLASS, true);
      }
      constant(machine, "eventType")
          .filter(events -> events != Object.class)
          .ifPresent(events -> addClient(machine, (Class<?>) events));
    }
  }

  /** Offers the machine's client, whose events are objects, also with their own type. */
  private static void addClient(Declared machine, Class<?> events) {
    ConfigurableListableBeanFactory beans = machine.beans();
    ResolvableType[] types = machine.argumentsAs(ServiceMachine.class);
    boolean isOnly = MemberKind.onlyMachine(beans).equals(Optional.of(machine));
    Optional<String> client =
        Stream.concat(
                Stream.of(machine.name() + ".client"),
                isOnly ? Stream.of("paxosClient", "paxosEndpointClient") : Stream.empty())
            .filter(beans::containsBeanDefinition)
            .findFirst();
    if (types.length == 0 || client.isEmpty()) {
      return;
    }
    String name = machine.name() + ".typedClient";
    RootBeanDefinition definition = machine.derived(PaxosClient.class, ServiceMachine.class);
    definition.setTargetType(
        ResolvableType.forClassWithGenerics(
            PaxosClient.class, types[0], types[1], ResolvableType.forClass(events)));
    definition.setPrimary(false);
    definition.setFallback(true);
    definition.setDestroyMethodName("");
    definition.setInstanceSupplier(
        () -> new Declared(client.get(), beans).get(PaxosClient.class, name));
    ((BeanDefinitionRegistry) beans).registerBeanDefinition(name, AheadOfTime.leftOut(definition));
  }

  /** Returns the name of a machine's service, before any group has started. */
  static String nameOf(Declared machine) {
    try {
      return machine.get(ReplicaMachine.class, HostBeans.HOST).name();
    } catch (BeanCreationException e) {
      if (!e.contains(BeanCurrentlyInCreationException.class)) {
        throw e;
      }
      // It injects a bean of another group, and none can start before all have their names.
      return (String) constant(machine, "name").orElseThrow(() -> e);
    }
  }

  /** Calls a method without creating the bean; empty if the method needs its fields. */
  private static Optional<Object> constant(Declared machine, String name) {
    try {
      Class<?> type = Objects.requireNonNull(machine.beans().getType(machine.name(), false));
      Method method = Objects.requireNonNull(ReflectionUtils.findMethod(type, name));
      ReflectionUtils.makeAccessible(method);
      return Optional.ofNullable(method.invoke(new SpringObjenesis().newInstance(type)));
    } catch (ReflectiveOperationException | RuntimeException | InstantiationError e) {
      return Optional.empty();
    }
  }

  /** Refuses to run a record machine as a lower kind, in which a refusal would stop the node. */
  static void refuseHidden(StateMachine<?, ?> machine) {
    if (machine instanceof ReplicaMachine) {
      throw new IllegalStateException(
          "%s is a ReplicaMachine, but its bean is declared with another type; let its @Bean method return that class"
              .formatted(machine.getClass().getName()));
    }
  }
}
