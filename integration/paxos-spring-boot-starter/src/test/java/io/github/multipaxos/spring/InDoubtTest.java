package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.operations.InDoubtStatus;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.transport.netty.Loopback;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

@Tag("full")
class InDoubtTest {

  @Test
  void aMemberWithLocksShowsThemAndLetsTheApplicationAddThemAgain(@TempDir Path data) {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
        .withPropertyValues(
            "paxos.id=1",
            "paxos.members=" + Loopback.members(1),
            "paxos.data=" + data,
            "paxos.segment-bytes=1m",
            "paxos.status.listen=127.0.0.1:" + Loopback.freePort())
        .run(
            context -> {
              var registry = new SimpleMeterRegistry();
              context.getBean(MeterBinder.class).bindTo(registry);
              OperationsServer page = context.getBean(OperationsServer.class);

              var age =
                  registry
                      .get("paxos.transactions.in.doubt.age")
                      .tags("cluster", "coordination", "node", "1")
                      .gauge();
              await().atMost(Duration.ofMinutes(1)).until(() -> age.value() == 0);
              try (InputStream in = page.page().resolve("status.txt").toURL().openStream()) {
                assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .contains("Transactions in doubt");
              }
              InDoubtStatus.of(context.getBean(Coordination.class)).addTo(page).close();
            });
  }
}
