package io.github.multipaxos.spring.boot;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.function.ThrowingSupplier;

/**
 * Declares the beans of a member with several groups or in a fleet: the host, and for each state
 * machine {@code BEAN.node}, or {@code BEAN.endpoint}, {@code BEAN.client} and perhaps {@code
 * BEAN.replica}. A group starts when its bean is created, so a state machine may inject the beans
 * of another group.
 */
final class HostBeans implements ImportBeanDefinitionRegistrar {

  static final String HOST = "paxosHost";
  private static final String GROUPS = "paxosGroups";

  private final ConfigurableListableBeanFactory beans;
  private final BeanDefinitionRegistry registry;
  private final ConfigurableEnvironment environment;

  HostBeans(BeanFactory beans, Environment environment) {
    this.beans = (ConfigurableListableBeanFactory) beans;
    this.registry = (BeanDefinitionRegistry) beans;
    this.environment = (ConfigurableEnvironment) environment;
  }

  @Override
  public void registerBeanDefinitions(AnnotationMetadata unused, BeanDefinitionRegistry same) {
    if (MemberKind.of(environment, beans) == MemberKind.HOST) {
      register();
    }
  }

  void register() {
    Settings settings = PaxosProperties.of(environment, warning -> {}).settings();
    add(
        GROUPS,
        new RootBeanDefinition(Groups.class),
        () ->
            new Groups(new Declared("paxosNodeSetup", beans).get(NodeSetup.class, GROUPS), beans));
    add(
        HOST,
        new RootBeanDefinition(PaxosHost.class),
        () -> new Declared(GROUPS, beans).get(Groups.class, HOST).startHost());
    if (settings.has("fleet")) {
      add(
          "paxosFleetRestart",
          new RootBeanDefinition(FleetRestart.class),
          () -> new FleetRestart(beans));
    }
    MemberKind.machines(settings, beans).forEach(this::addMachine);
    if (Layout.hasLocks(settings, beans)) {
      MemberKind.refuse(Coordination.class, "paxos.coordination", beans);
      String name = "paxosCoordination";
      add(
          name,
          new RootBeanDefinition(Coordination.class),
          () -> Coordination.over(groups(name).locks().client(options(name))));
    }
    if (!settings.get("main", Layout.NO_MAIN::equalsIgnoreCase).orElse(false)) {
      String name = "paxosMainNode";
      RootBeanDefinition main = new RootBeanDefinition(PaxosNode.class);
      main.setPrimary(true);
      addOfHost(name, main, () -> groups(name).mainNode());
    }
  }

  private void addMachine(Declared machine) {
    if (!machine.is(ServiceMachine.class)) {
      String node = machine.name() + ".node";
      RootBeanDefinition definition = machine.derived(PaxosNode.class, StateMachine.class);
      definition.setPrimary(false); // that is the node of the main group
      addOfHost(node, definition, () -> groups(node).start(Optional.of(machine)).node());
      return;
    }
    if (machine.is(ReplicaMachine.class)) {
      String replica = machine.name() + ".replica";
      addOfHost(
          replica,
          machine.derived(Replica.class, ReplicaMachine.class),
          () -> replica(machine, replica));
    }
    String endpoint = machine.name() + ".endpoint";
    addOfHost(
        endpoint,
        machine.derived(Endpoint.class, ServiceMachine.class),
        () -> groups(endpoint).start(Optional.of(machine)).endpoint().orElseThrow());
    RootBeanDefinition definition = machine.derived(PaxosClient.class, ServiceMachine.class);
    boolean hasOwnClient =
        Declared.all(PaxosClient.class, beans).stream()
            .filter(it -> !it.name().endsWith(".client"))
            .filter(it -> it.group().isEmpty() || it.group().equals(machine.group()))
            .map(it -> GenericTypes.of(PaxosClient.class, it.argumentsAs(PaxosClient.class)))
            .anyMatch(definition.getResolvableType()::isAssignableFrom);
    if (!hasOwnClient) {
      String client = machine.name() + ".client";
      add(
          client,
          definition,
          () -> new Declared(endpoint, beans).get(Endpoint.class, client).client(options(client)));
    }
  }

  /** The host closes the node, but the replica's client must end its session before that. */
  private Replica<?, ?, ?> replica(Declared machine, String name) throws IOException {
    Replica<?, ?, ?> replica = groups(name).start(Optional.of(machine)).replica().orElseThrow();
    ((DefaultSingletonBeanRegistry) beans).registerDisposableBean(name, replica.client()::close);
    return replica;
  }

  private Groups groups(String dependent) {
    new Declared(HOST, beans).get(PaxosHost.class, dependent);
    return beans.getBean(GROUPS, Groups.class);
  }

  private ClientOptions options(String dependent) {
    var options = beans.resolveNamedBean(ClientOptions.class);
    beans.registerDependentBean(options.getBeanName(), dependent);
    return options.getBeanInstance().with(beans.getBean(PaxosProperties.class).settings());
  }

  /** The host closes all nodes at once, so that their handovers share one timeout. */
  private void addOfHost(String name, RootBeanDefinition definition, ThrowingSupplier<?> create) {
    definition.setDestroyMethodName("");
    add(name, definition, create);
  }

  private void add(String name, RootBeanDefinition definition, ThrowingSupplier<?> create) {
    definition.setInstanceSupplier(create);
    registry.registerBeanDefinition(name, AheadOfTime.leftOut(definition));
  }
}
