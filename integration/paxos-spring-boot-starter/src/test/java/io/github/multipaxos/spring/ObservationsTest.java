package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.spring.GroupsTest.Clients;
import io.github.multipaxos.spring.GroupsTest.NumberService;
import io.github.multipaxos.spring.GroupsTest.Numbers;
import io.github.multipaxos.spring.GroupsTest.WordService;
import io.github.multipaxos.spring.GroupsTest.Words;
import io.github.multipaxos.transport.netty.Loopback;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.metrics.MetricsAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.metrics.export.simple.SimpleMetricsExportAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.observation.ObservationAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** Uses the registries of Actuator, whose handlers turn observations into timers. */
class ObservationsTest {

  private final ApplicationContextRunner plain =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  PaxosAutoConfiguration.class,
                  ObservationAutoConfiguration.class,
                  MetricsAutoConfiguration.class,
                  CompositeMeterRegistryAutoConfiguration.class,
                  SimpleMetricsExportAutoConfiguration.class))
          .withPropertyValues("paxos.client.ttl=1m", "paxos.client.timeout=1m");

  private static List<String> timers(ApplicationContext context, String name) {
    return context.getBean(MeterRegistry.class).find(name).timers().stream()
        .map(
            it -> it.getId().getTag("type") + " " + it.getId().getTag("outcome") + " " + it.count())
        .toList();
  }

  private static void useEachGroup(ApplicationContext context) {
    context.getBean(Clients.class).words().exec("one").join();
    context.getBean(Clients.class).numbers().query(1L).join();
    context.getBean(Coordination.class).reserveIds(1).join();
  }

  @Test
  void connectEachGroupThePortAndRemoteClientsButNotTheLockService(@TempDir Path data) {
    String port = "127.0.0.1:" + Loopback.freePort();
    List<String> once = List.of("String success 1", "Long success 1");
    var common = plain.withPropertyValues("paxos.coordination=true").withBean(Clients.class);

    common
        .withUserConfiguration(Words.class, Numbers.class)
        .withPropertyValues("paxos.id=1", "paxos.members=1=127.0.0.1:" + Loopback.freePort())
        .withPropertyValues("paxos.data=" + data, "paxos.segment-bytes=1m", "paxos.main=numbers")
        .withPropertyValues("paxos.serve.listen=" + port)
        .run(
            member -> {
              useEachGroup(member);
              common
                  .withUserConfiguration(WordService.class, NumberService.class)
                  .withPropertyValues("paxos.servers=" + port)
                  .run(
                      remote -> {
                        useEachGroup(remote);
                        assertThat(timers(remote, "paxos.call")).hasSameElementsAs(once);
                      });

              assertThat(timers(member, "paxos.call")).hasSameElementsAs(once);
              assertThat(timers(member, "paxos.serve")) // A slow machine causes further attempts.
                  .containsAll(once);
            });
  }

  @Test
  @Tag("full")
  @SuppressWarnings("unchecked") // the client of the words
  void areSwitchedOffByThePropertyOfSpringBoot() {
    plain
        .withUserConfiguration(Words.class)
        .withPropertyValues("paxos.test-member=true", "management.observations.enable.paxos=false")
        .run(
            member -> {
              assertThat(member.getBean(PaxosClient.class).exec("one").join()).isEqualTo(1L);

              assertThat(timers(member, "paxos.call")).isEmpty();
            });
  }

  @Test
  @Tag("full")
  @SuppressWarnings("unchecked") // the client of the words
  void connectAClientThatIsCreatedAfterTheStart(@TempDir Path data) {
    String port = "127.0.0.1:" + Loopback.freePort();

    plain
        .withUserConfiguration(Words.class)
        .withPropertyValues("paxos.id=1", "paxos.members=1=127.0.0.1:" + Loopback.freePort())
        .withPropertyValues("paxos.data=" + data, "paxos.segment-bytes=1m")
        .withPropertyValues("paxos.serve.listen=" + port)
        .withInitializer(
            it -> it.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
        .run(
            member -> {
              var service = new WordService().wordService();
              var context = (GenericApplicationContext) member.getSourceApplicationContext();
              context.registerBean(
                  "late",
                  PaxosClient.class,
                  () ->
                      RemoteClient.builder(service)
                          .options(member.getBean(ClientOptions.class))
                          .seeds(port)
                          .start());

              member.getBean("late", PaxosClient.class).exec("one").join();

              assertThat(timers(member, "paxos.call")).containsExactly("String success 1");
              assertThat(timers(member, "paxos.serve")).contains("String success 1");
            });
  }
}
