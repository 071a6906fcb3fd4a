package io.github.multipaxos.spring.boot;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.development.DevelopmentSettings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** What the starter runs, given the properties and the beans that are declared so far. */
enum MemberKind {
  /** Nothing: the application is a remote client, or has a bean that is its member. */
  NONE,
  NODE,
  HOST;

  static MemberKind of(Environment environment, ConfigurableListableBeanFactory beans) {
    var properties = PaxosProperties.of((ConfigurableEnvironment) environment, warning -> {});
    if (properties.isRemote()) {
      return NONE;
    }
    if (properties.settings().has("main") || properties.settings().isOn("coordination")) {
      refuse(PaxosHost.class, "paxos.main or paxos.coordination", beans);
      return HOST;
    }
    List<Declared> machines = Declared.candidates(StateMachine.class, beans);
    if (has(PaxosHost.class, beans)) {
      return NONE;
    } else if (machines.stream().anyMatch(it -> it.group().isPresent())) {
      return HOST;
    } else if (has(PaxosNode.class, beans)
        || has(Endpoint.class, beans)
        || has(Replica.class, beans)) {
      return NONE;
    }
    boolean isPlaced = isPlaced(properties.settings()) || properties.hasTemporaryMember();
    if (has(Coordination.class, beans) && (machines.isEmpty() || !isPlaced)) {
      return NONE;
    }
    boolean isAlone = machines.isEmpty() || onlyMachine(beans).isPresent();
    return isAlone && !properties.asksFor("fleet") ? NODE : HOST;
  }

  /** Returns whether the properties say which member this is. */
  static boolean isPlaced(Settings settings) {
    return settings.has("id") || settings.has("fleet") || DevelopmentSettings.isOn(settings);
  }

  /**
   * Returns the state machines that a {@link #HOST} runs. A member that is one only for its fleet
   * runs what it would as a {@link #NODE}, so that a cluster can become a fleet.
   */
  static List<Declared> machines(Settings settings, ConfigurableListableBeanFactory beans) {
    List<Declared> all = Declared.candidates(StateMachine.class, beans);
    boolean hasGroups =
        settings.has("main")
            || settings.isOn("coordination")
            || all.stream().anyMatch(it -> it.group().isPresent());
    return hasGroups ? all : onlyMachine(beans).map(List::of).orElse(all);
  }

  /** Returns the state machine of a {@link #NODE}. Any others may be its parts. */
  static Optional<Declared> onlyMachine(ConfigurableListableBeanFactory beans) {
    List<Declared> served = Declared.candidates(ServiceMachine.class, beans);
    return Declared.unique(
        served.isEmpty() ? Declared.candidates(StateMachine.class, beans) : served);
  }

  static Optional<Declared> onlyRecordMachine(ConfigurableListableBeanFactory beans) {
    return onlyMachine(beans).filter(it -> it.is(ReplicaMachine.class));
  }

  /** Refuses a bean of the application where properties ask the starter for the same. */
  static void refuse(Class<?> type, String keys, ConfigurableListableBeanFactory beans) {
    List<Declared> own = Declared.all(type, beans);
    if (!own.isEmpty()) {
      throw new IllegalStateException(
          "with %s the starter gives a %s, but the application has the bean %s of that type; remove the bean or the property"
              .formatted(keys, type.getSimpleName(), own.get(0)));
    }
  }

  private static boolean has(Class<?> type, ConfigurableListableBeanFactory beans) {
    return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length > 0;
  }

  abstract static class On extends SpringBootCondition implements ConfigurationCondition {
    private final String description;
    private final Predicate<MemberKind> test;

    On(String description, Predicate<MemberKind> test) {
      this.description = description;
      this.test = test;
    }

    @Override
    public ConfigurationPhase getConfigurationPhase() {
      return ConfigurationPhase.REGISTER_BEAN;
    }

    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata unused) {
      var kind = of(context.getEnvironment(), Objects.requireNonNull(context.getBeanFactory()));
      return new ConditionOutcome(test.test(kind), "needs " + description);
    }
  }

  static final class OnAny extends On {
    OnAny() {
      super("no paxos.servers, and no member among the application's beans", it -> it != NONE);
    }
  }

  static final class OnNode extends On {
    OnNode() {
      super("a member with one group", it -> it == NODE);
    }
  }

  static final class OnRecordMachine extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata unused) {
      return new ConditionOutcome(
          onlyRecordMachine(Objects.requireNonNull(context.getBeanFactory())).isPresent(),
          "needs a RecordMachine");
    }
  }
}
