package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** A member of a fleet, which only variables describe. */
class FleetTest {

  private final String template = Loopback.fleetAddress(3);
  private final ApplicationContextRunner plain =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
          .withPropertyValues("paxos.client.ttl=1m", "paxos.client.timeout=1m")
          .withPropertyValues("paxos.segment-bytes=1m", "paxos.max-reconnect=50ms");

  @TempDir Path data;

  private ApplicationContextRunner fleet(int size) throws IOException {
    Files.writeString(data.resolve(".volume"), "");
    Map<String, Object> variables =
        Map.of(
            "PAXOS_FLEET_ADDRESS", template,
            "PAXOS_FLEET_SELF", "shop-0",
            "PAXOS_FLEET_SIZE", size,
            "PAXOS_BOOTSTRAP", true,
            "PAXOS_DATA", data);
    return plain.withInitializer(
        it ->
            it.getEnvironment()
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("pod", variables)));
  }

  /** The second state machine might be a part of the first, and runs in no group. */
  private static ApplicationContextRunner withWords(ApplicationContextRunner runner) {
    return runner.withUserConfiguration(GroupsTest.Words.class).withBean(Echo.class);
  }

  @SuppressWarnings("unchecked") // the only client is that of the words
  private static long count(AssertableApplicationContext context) {
    return (Long) context.getBean(PaxosClient.class).exec("word").join();
  }

  @Test
  void adoptsTheDirectoryOfALoneMember() throws IOException {
    withWords(plain)
        .withPropertyValues("paxos.id=1", "paxos.data=" + data)
        .withPropertyValues("paxos.members=1=" + template.replace("{}", "0"))
        .run(context -> assertThat(count(context)).isOne());

    withWords(fleet(1))
        .run(
            context -> {
              assertThat(context.getBean(PaxosHost.class).groups()).containsOnlyKeys("main");
              assertThat(count(context)).isEqualTo(2);
            });
  }

  @Test
  void startsAndIsLiveButNotReadyWhileItWaits() throws IOException {
    fleet(3)
        .withUserConfiguration(GroupsTest.Words.class)
        .withPropertyValues("paxos.main=words", "paxos.coordination=true")
        .run(
            context -> {
              AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
              AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);

              var availability = context.getBean(ApplicationAvailability.class);
              assertThat(availability.getLivenessState()).isEqualTo(LivenessState.CORRECT);
              assertThat(availability.getReadinessState())
                  .isEqualTo(ReadinessState.REFUSING_TRAFFIC);
              assertThat(context).hasSingleBean(Coordination.class);
            });
  }

  @Test
  @SuppressWarnings("unchecked") // the only state machine takes strings
  void endsWhenItsHostFails() throws IOException {
    fleet(1)
        .withUserConfiguration(Exhausting.class)
        .run(
            context -> {
              var _ = context.getBean(PaxosNode.class).propose("word", Duration.ofMinutes(1));

              await().atMost(Duration.ofMinutes(1)).until(() -> !context.isActive());
            });
  }

  @Test
  void leavesTheFleetToDeploymentsInATest() throws IOException {
    withWords(fleet(3))
        .withPropertyValues("paxos.test-member=true")
        .run(context -> assertThat(count(context)).isOne());
  }

  @Configuration(proxyBeanMethods = false)
  static class Exhausting extends Echo {
    @Bean
    static Codec<String> commands() {
      return Codec.strings();
    }

    @Override
    public Long apply(String command, Moment at) {
      throw new OutOfMemoryError("of a test");
    }
  }
}
