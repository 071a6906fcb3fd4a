package io.github.multipaxos.spring.boot;

import java.util.function.Predicate;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** A condition on the properties {@code paxos.*}, in any of their spellings. */
abstract class OnProperties extends SpringBootCondition {

  private final String description;
  private final Predicate<PaxosProperties> test;

  private OnProperties(String description, Predicate<PaxosProperties> test) {
    this.description = description;
    this.test = test;
  }

  @Override
  public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata unused) {
    boolean matches =
        context.getEnvironment() instanceof ConfigurableEnvironment environment
            && test.test(PaxosProperties.of(environment, warning -> {}));
    return new ConditionOutcome(matches, "needs " + description);
  }

  static final class Any extends OnProperties {
    Any() {
      super("a property paxos.*, and not paxos.enabled=false", PaxosProperties::isEnabled);
    }
  }

  static final class Locks extends OnProperties {
    Locks() {
      super("paxos.coordination", it -> it.settings().isOn("coordination"));
    }
  }

  static final class AsClient extends OnProperties {
    AsClient() {
      super("paxos.servers", PaxosProperties::isRemote);
    }
  }

  static final class Transactions extends OnProperties {
    Transactions() {
      super("paxos.transactions.enabled", it -> it.settings().isOn("transactions.enabled"));
    }
  }

  static final class StatusPort extends OnProperties {
    StatusPort() {
      super("paxos.status.*", it -> it.asksFor("status"));
    }
  }

  static final class ClientPort extends OnProperties {
    ClientPort() {
      super("paxos.serve.*", it -> it.asksFor("serve"));
    }
  }
}
