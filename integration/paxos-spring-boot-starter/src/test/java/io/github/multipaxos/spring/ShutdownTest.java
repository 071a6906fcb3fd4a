package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Permit;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.transport.netty.Loopback;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Closes applications whose beans are older than the client, and do not inject it. */
class ShutdownTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final String port = "127.0.0.1:" + Loopback.freePort();
  private final ApplicationContextRunner plain =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
          .withPropertyValues("paxos.client.ttl=1m", "paxos.client.timeout=1m");
  private final ApplicationContextRunner member =
      plain
          .withBean(DurableLog.class, () -> MemoryLog.threaded(new MemoryDisk(1)))
          .withPropertyValues(
              "paxos.id=1",
              "paxos.members=1=127.0.0.1:" + Loopback.freePort(),
              "paxos.max-reconnect=50ms");

  /** Tells its jobs when it begins to wait for them. */
  static class Scheduler extends ThreadPoolTaskScheduler {
    private static final long serialVersionUID = 1L;
    final transient CompletableFuture<Void> isWaiting = new CompletableFuture<>();

    Scheduler() {
      setWaitForTasksToCompleteOnShutdown(true);
      setAwaitTerminationSeconds(60);
    }

    @Override
    public void shutdown() {
      isWaiting.complete(null);
      super.shutdown();
    }
  }

  static class Annotated {
    Runnable atEnd = () -> {};

    @PreDestroy
    void finish() {
      atEnd.run();
    }
  }

  /** Spring infers its method. */
  public static class Pool {
    Runnable atEnd = () -> {};

    public void shutdown() {
      atEnd.run();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Beans {
    @Bean
    Annotated annotated() {
      return new Annotated();
    }

    @Bean
    Pool pool() {
      return new Pool();
    }

    @Bean
    Pool database() {
      return new Pool();
    }

    @Bean
    Scheduler scheduler() {
      return new Scheduler();
    }

    @Bean
    NodeCustomizer<Object> partOfTheNode(
        @Qualifier("database") Pool database, Scheduler scheduler) {
      return node -> {};
    }
  }

  @Test
  void aClientClosesAfterTheJobsOfAScheduler() {
    member
        .withPropertyValues("paxos.serve.listen=" + port)
        .run(
            server -> {
              CompletableFuture<Void> unlocked = new CompletableFuture<>();
              plain
                  .withPropertyValues("paxos.servers=" + port)
                  .withBean(Scheduler.class)
                  .run(
                      context -> {
                        Scheduler scheduler = context.getBean(Scheduler.class);
                        Lock lock = context.getBean(LockRegistry.class).obtain("job");
                        var task =
                            new LockConfiguration(
                                Instant.now(), "job", Duration.ofHours(1), Duration.ZERO);
                        SimpleLock entry =
                            context.getBean(LockProvider.class).lock(task).orElseThrow();
                        CountDownLatch locked = new CountDownLatch(1);
                        scheduler.execute(
                            () -> {
                              lock.lock();
                              try {
                                locked.countDown();
                                scheduler.isWaiting.join();
                                assertThat(lock.tryLock()).isTrue(); // throws if it is lost
                                lock.unlock();
                                entry.unlock();
                              } finally {
                                lock.unlock();
                              }
                              unlocked.complete(null);
                            });
                        locked.await();
                      });

              assertThat(unlocked).isCompleted();
              var entries = server.getBean(Coordination.class).config(Codec.strings());
              assertThat(entries.get("shedlock/job").join()).isEmpty();
            });
  }

  @Test
  void aMemberClosesAfterAllBeansButThoseThatItsPartsNeed() {
    Map<String, Boolean> wasHeld = new ConcurrentHashMap<>();

    member
        .withUserConfiguration(Beans.class)
        .run(
            context -> {
              Permit permit =
                  context.getBean(Coordination.class).lock("a").acquire(PATIENCE).join().get();
              context.getBean(Annotated.class).atEnd =
                  () -> wasHeld.put("annotated", permit.isValid());
              for (String name : new String[] {"pool", "database"}) {
                context.getBean(name, Pool.class).atEnd = () -> wasHeld.put(name, permit.isValid());
              }
              var _ =
                  context
                      .getBean(Scheduler.class)
                      .isWaiting
                      .thenRun(() -> wasHeld.put("scheduler", permit.isValid()));
            });

    assertThat(wasHeld)
        .isEqualTo(Map.of("annotated", true, "pool", true, "scheduler", true, "database", false));
  }

  @Test
  @Tag("full") // outlasts the five seconds for which a registration waits
  void aLeaderTaskKeepsItsLeadForAsLongAsSpringWaits() {
    CompletableFuture<Long> token = new CompletableFuture<>();
    CompletableFuture<Void> mayReturn = new CompletableFuture<>();
    LeaderTask task =
        grant -> {
          token.complete(grant.token());
          mayReturn.join();
        };
    member
        .withBean(LeaderTask.class, () -> task)
        .run(
            context -> {
              long held = token.join();
              CompletableFuture<Void> stopped = new CompletableFuture<>();
              try {
                context
                    .getBean("paxosLeaderTasks", SmartLifecycle.class)
                    .stop(() -> stopped.complete(null));

                await()
                    .during(Duration.ofSeconds(6))
                    .atMost(PATIENCE)
                    .until(() -> !stopped.isDone());
                assertThat(context.getBean(Coordination.class).isHeld(held).join()).isTrue();
              } finally {
                mayReturn.complete(null);
              }
              stopped.join();
            });
  }
}
