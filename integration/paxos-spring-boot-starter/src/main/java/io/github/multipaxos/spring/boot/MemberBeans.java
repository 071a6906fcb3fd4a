package io.github.multipaxos.spring.boot;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.session.SessionLimits;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.ResolvableType;

/** Starts the member that the application's state machines call for, unless it has its own. */
@Configuration(proxyBeanMethods = false)
@Conditional(MemberKind.OnAny.class)
@Import(HostBeans.class)
final class MemberBeans {

  /** Has no condition, because AOT processing would decide that before a training run. */
  @Bean
  @Nullable TestMember paxosTestMember(
      PaxosProperties properties, ConfigurableListableBeanFactory beans) throws IOException {
    if (properties.isTestMember()) {
      TestMember.requireTest(beans);
    }
    return properties.hasTemporaryMember() ? new TestMember() : null;
  }

  @Bean
  NodeSetup paxosNodeSetup(
      PaxosProperties properties, Bundles bundles, Optional<TestMember> test, BeanFactory beans) {
    return new NodeSetup(properties, bundles, test, beans);
  }

  /** Comes first: once there is a member, the conditions of the others no longer hold. */
  @Bean
  @Conditional({MemberKind.OnNode.class, MemberKind.OnRecordMachine.class})
  <S, C, R> Replica<S, C, R> paxosReplica(
      NodeSetup setup, ObjectProvider<SessionLimits> limits, ConfigurableListableBeanFactory beans)
      throws IOException {
    @SuppressWarnings("unchecked") // the bean gets the type arguments of this machine
    ReplicaMachine<S, C, R> machine =
        MemberKind.onlyRecordMachine(beans).orElseThrow().get(ReplicaMachine.class, "paxosReplica");
    SessionLimits chosen = limits.getIfAvailable(SessionLimits::defaults);
    return setup.startAlone(
        machine.name(),
        node -> Replica.builder(machine).sessionLimits(chosen).node(node).start(),
        Replica::node);
  }

  @Bean
  @Conditional(MemberKind.OnNode.class)
  @ConditionalOnBean(ServiceMachine.class)
  <C, R, E> Endpoint<C, R, E> paxosEndpoint(
      NodeSetup setup, ObjectProvider<SessionLimits> limits, ConfigurableListableBeanFactory beans)
      throws IOException {
    ResolvableType[] types = GenericTypes.argumentsOf(ServiceMachine.class, beans);
    ServiceMachine<C, R, E> machine = required(ServiceMachine.class, types, beans);
    RecordMachines.refuseHidden(machine);
    Service<C, R, E> service = required(Service.class, types, beans);
    SessionLimits chosen = limits.getIfAvailable(SessionLimits::defaults);
    return setup.startAlone(
        service.name(), node -> Endpoint.start(service, machine, chosen, node), Endpoint::node);
  }

  @Bean
  @Conditional(MemberKind.OnNode.class)
  @ConditionalOnBean(StateMachine.class)
  @ConditionalOnMissingBean(ServiceMachine.class)
  <C, R> PaxosNode<C, R> paxosNode(NodeSetup setup, ConfigurableListableBeanFactory beans)
      throws IOException {
    ResolvableType[] types = GenericTypes.argumentsOf(StateMachine.class, beans);
    StateMachine<C, R> machine = required(StateMachine.class, types, beans);
    RecordMachines.refuseHidden(machine);
    Codec<C> codec = required(Codec.class, Arrays.copyOf(types, Math.min(1, types.length)), beans);
    return setup.startAlone(
        Layout.PLAIN,
        node -> {
          PaxosNode.Builder<C, R> builder = PaxosNode.builder(machine, codec);
          node.accept(builder);
          return builder.start();
        },
        node -> node);
  }

  @Bean
  @Conditional(MemberKind.OnNode.class)
  @ConditionalOnMissingBean(StateMachine.class)
  Endpoint<Request, Reply, Event> paxosCoordinationEndpoint(NodeSetup setup) throws IOException {
    if (setup.settings().has("coordination")) {
      throw Layout.nothingToRun();
    }
    return setup.startAlone(Layout.LOCKS, CoordinationService::start, Endpoint::node);
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // Spring matches the arguments
  private static <T> T required(Class<?> raw, ResolvableType[] arguments, BeanFactory beans) {
    ResolvableType type = GenericTypes.of(raw, arguments);
    Object bean = beans.getBeanProvider(type).getIfAvailable();
    if (bean == null) {
      throw new IllegalStateException(
          "the state machine needs a bean of type " + type + "; add one");
    }
    return (T) bean;
  }
}
