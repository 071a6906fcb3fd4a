package io.github.multipaxos.spring.boot;

import io.github.multipaxos.NodeHealth;
import io.github.multipaxos.operations.HostMetrics;
import io.github.multipaxos.operations.InDoubtStatus;
import io.github.multipaxos.operations.NodeMetrics;
import io.github.multipaxos.text.parse.Values;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Probes, the health indicator {@code paxos}, metrics and traces. */
@Configuration(proxyBeanMethods = false)
final class HealthBeans {

  private static final String INDICATOR = "paxosHealthIndicator";
  private static final String SWITCH = "management.health.paxos.enabled";

  @Bean
  @ConditionalOnMissingBean(ApplicationAvailability.class)
  Availability paxosAvailability(
      PaxosProperties properties, ObjectProvider<Connection> connection) {
    // An outage of shared servers should not take every instance out of its load balancer.
    return new Availability(
        connection,
        properties.settings().get("readiness", Values::bool).orElse(!properties.isRemote()));
  }

  private static String statusOf(NodeHealth health) {
    return health.isReady() ? "UP" : health.isLive() ? "OUT_OF_SERVICE" : "DOWN";
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
  @ConditionalOnProperty(name = SWITCH, matchIfMissing = true)
  static final class Boot3 {
    @Bean(INDICATOR)
    @ConditionalOnMissingBean(name = INDICATOR)
    org.springframework.boot.actuate.health.HealthIndicator indicator(Connection connection) {
      return () -> {
        NodeHealth health = connection.health();
        return org.springframework.boot.actuate.health.Health.status(statusOf(health))
            .withDetails(connection.details(health))
            .build();
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
  @ConditionalOnProperty(name = SWITCH, matchIfMissing = true)
  static final class Boot4 {
    @Bean(INDICATOR)
    @ConditionalOnMissingBean(name = INDICATOR)
    org.springframework.boot.health.contributor.HealthIndicator indicator(Connection connection) {
      return () -> {
        NodeHealth health = connection.health();
        return org.springframework.boot.health.contributor.Health.status(statusOf(health))
            .withDetails(connection.details(health))
            .build();
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
  static final class Micrometer {
    @Bean
    @ConditionalOnMissingBean({NodeMetrics.class, HostMetrics.class})
    Meters paxosMeters(Connection connection, ConfigurableListableBeanFactory beans) {
      return new Meters(connection, Declared.all(InDoubtStatus.class, beans).isEmpty());
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(name = "io.micrometer.observation.ObservationRegistry")
  static final class Traces {

    @Bean
    @Lazy(false)
    static Observations paxosObservations(ConfigurableListableBeanFactory beans) {
      return new Observations(beans);
    }
  }
}
