package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Authorizer;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.watch.Feed;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.util.FileSystemUtils;

/** Several state machines and the lock service in one member. */
class GroupsTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final String port = "127.0.0.1:" + Loopback.freePort();
  private final String members = "paxos.members=1=127.0.0.1:" + Loopback.freePort();
  private final ApplicationContextRunner plain =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
          .withPropertyValues("paxos.client.ttl=1m", "paxos.client.timeout=1m");

  @TempDir Path data;

  private ApplicationContextRunner member(Class<?>... configurations) {
    return plain
        .withUserConfiguration(configurations)
        .withPropertyValues(
            "paxos.id=1",
            members,
            "paxos.data=" + data,
            "paxos.segment-bytes=1m",
            "paxos.max-reconnect=50ms");
  }

  private ApplicationContextRunner inTest(Class<?>... configurations) {
    return member(configurations).withPropertyValues("paxos.test-member=true");
  }

  /** Counts its commands. */
  static class Counter<C> implements ServiceMachine<C, Long, String> {
    private final Feed<String> feed = Feed.retaining(1024, String::length);
    private long count;

    @Override
    public Long apply(C command, Moment at) {
      return ++count;
    }

    @Override
    public Long query(C query, Moment at) {
      return count;
    }

    @Override
    public Feed<String> feed() {
      return feed;
    }

    @Override
    public Snapshot snapshot() {
      long copy = count;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      count = new DataInputStream(in).readLong();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class WordService {
    @Bean
    Service<String, Long, String> wordService() {
      return Service.of("words", Codec.strings(), Codec.longs(), Codec.strings());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Words extends WordService {
    @Bean
    Counter<String> wordMachine() {
      return new Counter<>();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class NumberService {
    @Bean
    Service<Long, Long, String> numberService() {
      return Service.of("numbers", Codec.longs(), Codec.longs(), Codec.strings());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Numbers extends NumberService {
    @Bean
    Counter<Long> numberMachine() {
      return new Counter<>();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class RenamedNumbers extends NumberService {
    @Bean
    @PaxosGroup("figures")
    Counter<Long> numberMachine() {
      return new Counter<>();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class MoreWords {
    @Bean
    @PaxosGroup("more")
    Counter<String> moreWords() {
      return new Counter<>();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class NamedWords extends WordService {
    @Bean
    @PaxosGroup("first")
    Counter<String> anotherBeanName() {
      return new Counter<>();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Lengths {
    @Bean
    @PaxosGroup("lengths")
    StateMachine<String, Long> lengths() {
      return new Echo();
    }

    @Bean
    Codec<String> commands() {
      return Codec.strings();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableSchedulerLock(defaultLockAtMostFor = "1m")
  static class Jobs {
    @Bean
    Job job() {
      return new Job();
    }
  }

  static class Job {
    @SchedulerLock(name = "job")
    public void run(Runnable work) {
      work.run();
    }
  }

  record Clients(
      PaxosClient<String, Long, String> words, PaxosClient<Long, Long, String> numbers) {}

  record Nodes(PaxosNode<?, ?> main, PaxosNode<String, Long> lengths) {}

  record Twins(
      @PaxosGroup("first") PaxosClient<String, Long, String> first,
      @PaxosGroup("more") PaxosClient<String, Long, String> more) {}

  @SuppressWarnings("unchecked")
  private static long countWord(AssertableApplicationContext context) {
    return (Long) context.getBean(PaxosClient.class).exec("word").join();
  }

  private static long token(AssertableApplicationContext context) {
    try (var permit =
        context.getBean(Coordination.class).lock("a").acquire(PATIENCE).join().get()) {
      return permit.token();
    }
  }

  private static void assertRefused(ApplicationContextRunner runner, String text) {
    runner.run(it -> assertThat(it).getFailure().hasStackTraceContaining(text));
  }

  @Test
  void runsStateMachinesAndLocksInOneMember() {
    List<PaxosNode<?, ?>> nodes = new ArrayList<>();
    List<Long> tokensAtTheEnd = new ArrayList<>();

    member(Words.class, Numbers.class, Lengths.class, Jobs.class)
        .withPropertyValues("paxos.main=numbers", "paxos.coordination=true")
        .withPropertyValues("paxos.serve.listen=" + port)
        .withBean(Clients.class)
        .withBean(Nodes.class)
        .withBean(Closing.class)
        .run(
            context -> {
              var groups = context.getBean(PaxosHost.class).groups();
              assertThat(groups).containsOnlyKeys("main", "words", "lengths", "coordination");
              nodes.addAll(groups.values());
              assertThat(context.getBean(Nodes.class).main()).isSameAs(groups.get("main"));
              assertThat(context.getBean(Nodes.class).lengths()).isSameAs(groups.get("lengths"));
              assertThat(context.getBean(Clients.class).words().exec("one").join()).isOne();
              assertThat(context).hasSingleBean(LockRegistry.class);
              Coordination locks = context.getBean(Coordination.class);
              var entry = new CompletableFuture<Boolean>();
              context
                  .getBean(Job.class)
                  .run(
                      () ->
                          entry.complete(
                              locks
                                  .config(Codec.strings())
                                  .get("shedlock/job")
                                  .join()
                                  .isPresent()));
              assertThat(entry).isCompletedWithValue(true);
              assertReportsGroups(context);
              context.getBean(Closing.class).atEnd =
                  () -> tokensAtTheEnd.add(locks.reserveIds(1).join());

              plain
                  .withUserConfiguration(WordService.class, NumberService.class)
                  .withPropertyValues("paxos.servers=" + port, "paxos.coordination=true")
                  .withBean(Clients.class)
                  .run(
                      remote -> {
                        Clients clients = remote.getBean(Clients.class);
                        assertThat(clients.words().exec("two").join()).isEqualTo(2);
                        assertThat(clients.numbers().exec(1L).join()).isOne();
                        assertThat(token(remote)).isPositive();
                      });
            });

    assertThat(tokensAtTheEnd).hasSize(1);
    assertThat(nodes).noneMatch(it -> it.details().health().isLive());
  }

  static class Closing implements DisposableBean {
    Runnable atEnd = () -> {};

    @Override
    public void destroy() {
      atEnd.run();
    }
  }

  private static void assertReportsGroups(AssertableApplicationContext context) {
    HealthIndicator indicator = context.getBean("paxosHealthIndicator", HealthIndicator.class);
    await().atMost(PATIENCE).until(() -> indicator.health().getStatus().equals(Status.UP));
    assertThat(indicator.health().getDetails().get("groups").toString()).contains("coordination=");
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    context.getBean(MeterBinder.class).bindTo(meters);
    assertThat(meters.getMeters()).anyMatch(it -> "words".equals(it.getId().getTag("group")));
  }

  @Test
  @Tag("full") // restarts its member
  void theLockServiceKeepsItsDirectoryWhenAStateMachineIsAdded() throws IOException {
    long[] before = new long[1];
    member().withPropertyValues("paxos.cluster=shop").run(it -> before[0] = token(it));
    ApplicationContextRunner grown = member(Words.class).withPropertyValues("paxos.cluster=shop");

    assertRefused(grown, "Set paxos.main=coordination");
    assertRefused(grown.withPropertyValues("paxos.coordination=true"), "paxos.main=coordination");
    Files.delete(data.resolve(".state-machines")); // as an earlier release leaves the directory
    assertRefused(grown.withPropertyValues("paxos.main=words"), "Set paxos.main=coordination");
    assertRefused(grown, "Set paxos.main=coordination");

    grown
        .withPropertyValues("paxos.main=coordination")
        .run(
            context -> {
              assertThat(token(context)).isGreaterThan(before[0]);
              assertThat(countWord(context)).isOne();
            });
  }

  @Test
  @Tag("full") // restarts its member
  void aStateMachineGainsLocksAndGoesBackAndNeitherBeginsAgain() throws IOException {
    long[] before = new long[1];
    member(Words.class).run(it -> assertThat(countWord(it)).isOne());
    member(Words.class)
        .withPropertyValues("paxos.coordination=true")
        .run(
            context -> {
              assertThat(countWord(context)).isEqualTo(2);
              before[0] = token(context);
            });
    member(Words.class).run(it -> assertThat(countWord(it)).isEqualTo(3));

    assertRefused(member(), "set paxos.main=none and paxos.cluster=words");
    assertRefused(
        member(Words.class).withPropertyValues("paxos.main=coordination"), "Set paxos.main=words");
    assertRefused(
        member(Words.class).withPropertyValues("paxos.main=none", "paxos.cluster=words"),
        "Set paxos.main=words");
    member()
        .withPropertyValues("paxos.main=none", "paxos.cluster=words")
        .run(it -> assertThat(token(it)).isGreaterThan(before[0]));

    ApplicationContextRunner grown =
        member(Numbers.class)
            .withPropertyValues(
                "paxos.main=none", "paxos.cluster=words", "paxos.coordination=true");
    assertRefused(grown, "move all out of that directory except groups, host and .state-machines");
    for (File file : data.toFile().listFiles()) {
      if (!List.of("groups", "host", ".state-machines").contains(file.getName())) {
        FileSystemUtils.deleteRecursively(file);
      }
    }
    Files.deleteIfExists(data.resolve("host/main.group"));
    grown.run(it -> assertThat(token(it)).isGreaterThan(before[0]));
  }

  @Test
  @Tag("full") // restarts its member
  void theNameOfAClusterTellsWhoHasWrittenADirectoryWithoutANoteOrCommands() throws IOException {
    member().run(it -> assertThat(it).hasNotFailed());
    Files.delete(data.resolve(".state-machines"));

    assertRefused(member(Words.class), "Set paxos.main=coordination");
    assertRefused(
        member(Words.class)
            .withPropertyValues("paxos.cluster=coordination", "paxos.coordination=true"),
        "no note of the state machine");
  }

  @Test
  @Tag("full") // restarts its member
  void aNoteThatAnOperatorHasWrittenCountsOrIsRefused() throws IOException {
    ApplicationContextRunner shop = member(Words.class).withPropertyValues("paxos.cluster=shop");
    shop.run(it -> assertThat(it).hasNotFailed());
    Path note = data.resolve(".state-machines");

    Files.writeString(note, "\uFEFFnumbers=Main \r\n");
    assertRefused(shop, "has the data of 'numbers'");
    Files.writeString(note, "numbers=main # the old one");
    assertRefused(shop, "must be NAME=main or NAME=group");
  }

  @Test
  void aSettingUnderTheOwnNameOfTheMainGroupIsRefused() {
    assertRefused(
        member(Words.class)
            .withPropertyValues("paxos.coordination=true", "paxos.groups.words.heartbeat=30ms"),
        "begin with paxos.groups.main");
  }

  @Test
  @Tag("full") // restarts its member
  void aStateMachineKeepsADirectoryWithoutANote() throws IOException {
    ApplicationContextRunner shop = member().withPropertyValues("paxos.cluster=shop");
    shop.withUserConfiguration(Words.class).run(GroupsTest::countWord);
    Files.delete(data.resolve(".state-machines"));

    assertRefused(shop, "other than the lock service");
    shop.withUserConfiguration(Words.class)
        .withPropertyValues("paxos.coordination=true")
        .run(it -> assertThat(countWord(it)).isEqualTo(2));
  }

  @Test
  @Tag("full") // restarts its member
  void aRenamedGroupIsRefusedAndARenamedBeanKeepsItsData() {
    member(Words.class, Numbers.class)
        .withPropertyValues("paxos.main=words")
        .withBean(Clients.class)
        .run(it -> assertThat(it.getBean(Clients.class).words().exec("a").join()).isOne());

    assertRefused(
        member(Words.class, RenamedNumbers.class).withPropertyValues("paxos.main=words"),
        "@PaxosGroup(\"numbers\")");
    assertRefused(member(Numbers.class), "has the data of 'words'");
    member(NamedWords.class, MoreWords.class, Numbers.class)
        .withPropertyValues("paxos.main=first")
        .withBean(Twins.class)
        .run(
            context -> {
              assertThat(context.getBean(Twins.class).first().exec("b").join()).isEqualTo(2);
              assertThat(context.getBean(Twins.class).more().exec("b").join()).isOne();
            });
  }

  @Test
  @Tag("full") // restarts its member
  void anEmptiedNoteLetsNoGroupTakeTheLogOfAnother() throws IOException {
    ApplicationContextRunner twins = member(NamedWords.class, MoreWords.class);
    twins.withPropertyValues("paxos.main=first").run(it -> assertThat(it).hasNotFailed());
    Files.writeString(data.resolve(".state-machines"), "");

    assertRefused(twins.withPropertyValues("paxos.main=more"), "Set paxos.main=first");
    twins.withPropertyValues("paxos.main=first").run(it -> assertThat(it).hasNotFailed());
  }

  @Test
  @Tag("full") // restarts its member
  void aLostNoteLetsNoRenamedGroupBeginAgain() throws IOException {
    ApplicationContextRunner words = member(Words.class).withPropertyValues("paxos.main=words");
    words.withUserConfiguration(Numbers.class).run(it -> assertThat(it).hasNotFailed());
    Files.delete(data.resolve(".state-machines"));
    ApplicationContextRunner renamed = words.withUserConfiguration(RenamedNumbers.class);

    assertRefused(renamed, "@PaxosGroup(\"numbers\")");
    Files.writeString(data.resolve(".state-machines"), "words=main");
    renamed.run(it -> assertThat(it).hasNotFailed());
  }

  @Test
  void refusesWhatCannotWork() {
    assertRefused(member(Words.class, Jobs.class), "has @SchedulerLock, but there is no");
    assertRefused(member(Words.class, Numbers.class), "[words, numbers], and only one can be main");
    assertRefused(
        member(Words.class).withPropertyValues("paxos.main=wordMachine"), "not that of a bean");
    assertRefused(member(Words.class, MoreWords.class), "could both be the group 'words'");
    assertRefused(member().withPropertyValues("paxos.coordination=false"), "would run nothing");
    assertRefused(member().withPropertyValues("paxos.main=none"), "needs paxos.cluster");
    assertRefused(
        member().withPropertyValues("paxos.groups.words.heartbeat=1s"), "with several groups");
    assertRefused(
        member(Words.class)
            .withPropertyValues("paxos.coordination=true")
            .withBean(DurableLog.class, () -> FileLog.in(data)),
        "a DurableLog bean serves one group");
    assertRefused(ownLocks(member()), "is only a client; remove the bean");
    assertRefused(
        ownLocks(member(Words.class)).withPropertyValues("paxos.coordination=true"),
        "remove the bean or the property");
    assertThat(data).isEmptyDirectory();
  }

  @Configuration(proxyBeanMethods = false)
  static class AlikeWords {
    @Bean
    @PaxosGroup("mo-re")
    Counter<String> alikeWords() {
      return new Counter<>();
    }
  }

  @Test
  void aKeyThatMayMeanTwoGroupsStartsNeither() {
    assertRefused(
        member(NamedWords.class, MoreWords.class, AlikeWords.class)
            .withPropertyValues("paxos.main=first", "PAXOS_GROUPS_MORE_TICK=20ms"),
        "may mean any of the groups [mo-re, more]");

    assertThat(data.resolve("groups")).doesNotExist();
  }

  private ApplicationContextRunner ownLocks(ApplicationContextRunner runner) {
    return runner.withBean(Coordination.class, () -> Coordination.connect(it -> it.seeds(port)));
  }

  @Test
  void aCoordinationBeanLeavesTheMemberOn() {
    ownLocks(inTest(Words.class))
        .run(
            context -> {
              assertThat(context).hasSingleBean(PaxosNode.class).hasSingleBean(LockProvider.class);
              assertThat(countWord(context)).isOne();
            });
  }

  @Configuration(proxyBeanMethods = false)
  static class Decorated extends Words {
    @Bean
    @Primary
    Counter<String> decorator() {
      return new Counter<>();
    }
  }

  @Test
  void aPrimaryStateMachineRunsAlone() {
    inTest(Decorated.class)
        .run(
            context -> {
              assertThat(context).doesNotHaveBean(PaxosHost.class);
              assertThat(countWord(context)).isOne();
            });
  }

  @Test
  void aTestMemberHasAllGroupsAndTasksStayWithMain() {
    CompletableFuture<Long> granted = new CompletableFuture<>();
    LeaderTask task =
        grant -> {
          granted.complete(grant.token());
          grant.lost().get();
        };

    inTest(Words.class)
        .withPropertyValues("paxos.coordination=true", "spring.main.lazy-initialization=true")
        .withPropertyValues("paxos.groups.coordination.data=" + data.resolve("locks"))
        .withBean(LeaderTask.class, () -> task)
        .run(
            context -> {
              assertThat(countWord(context)).isOne();
              assertThat(granted.join()).isPositive();
              assertThat(context.getBean(Coordination.class).locks("").join()).isEmpty();
            });

    assertThat(data).isEmptyDirectory();
  }

  @Configuration(proxyBeanMethods = false)
  static class Parts {
    final List<String> customized = new ArrayList<>();

    @Bean
    Authorizer<String> forWords() {
      return Authorizer.allowingAll();
    }

    @Bean
    NodeCustomizer<?> ofMain() {
      return node -> customized.add("main");
    }

    @Bean
    @PaxosGroup("words")
    NodeCustomizer<?> ofWords() {
      return node -> customized.add("words");
    }
  }

  @Test
  @Tag("full") // starts a member and a client
  void eachPartServesOneGroupAndAGroupWithoutRulesIsNotOpened() {
    member(Words.class, Numbers.class, Parts.class)
        .withPropertyValues("paxos.main=numbers", "paxos.serve.listen=" + port)
        .run(
            server -> {
              assertThat(server.getBean(Parts.class).customized)
                  .containsExactlyInAnyOrder("main", "words");
              plain
                  .withUserConfiguration(WordService.class, NumberService.class)
                  .withPropertyValues("paxos.servers=" + port)
                  .withBean(Clients.class)
                  .run(
                      remote -> {
                        Clients clients = remote.getBean(Clients.class);
                        assertThat(clients.words().exec("one").join()).isOne();
                        assertThatThrownBy(clients.numbers().exec(1L)::join)
                            .hasCauseInstanceOf(RefusedException.class);
                      });
            });
  }
}
