package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Grant;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.Registration;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.replica.Delivery;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.transport.netty.Loopback;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** A {@link TableMachine} as a bean. */
class TableMachineTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  private final List<String> advised = new CopyOnWriteArrayList<>();

  record State(
      Table<String, Long> balances,
      Deadlines<String> ends,
      Tokens ids,
      Table<Long, String> mails) {}

  sealed interface Command {}

  record Add(String account, long amount) implements Command {}

  record Close(String account) implements Command {}

  record Sent(long lastKey) implements Command {}

  static class Bank extends TableMachine<State, Command, Long> {
    Bank() {
      onDue(State::ends, (account, at) -> state().balances().remove(account));
      declareOutbox(State::mails, State::ids);
    }

    @Override
    public String name() {
      return "bank";
    }

    @Override
    public Long apply(Command command, Moment at) {
      if (command instanceof Add add) {
        state().mails().put(state().ids().next(at), add.account() + " got " + add.amount());
        return state().balances().merge(add.account(), add.amount(), Math::addExact);
      } else if (command instanceof Close close) {
        state().ends().schedule(close.account(), at.timeMillis() + 1);
      } else if (command instanceof Sent sent) {
        state().mails().headMap(sent.lastKey(), true).clear();
      }
      return 0L;
    }
  }

  record User(Replica<State, Command, Long> replica, PaxosClient<Command, Long, String> client) {}

  private ApplicationContextRunner member(boolean isProxied) {
    return member(isProxied, Bank.class).withPropertyValues("paxos.test-member=true");
  }

  private ApplicationContextRunner member(boolean isProxied, Class<? extends Bank> release) {
    MethodInterceptor advice =
        call -> {
          advised.add(call.getMethod().getName());
          return call.proceed();
        };
    BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator();
    proxies.setBeanNames(isProxied ? "bank" : "none");
    proxies.setInterceptorNames("advice");
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
        .withPropertyValues("paxos.operation-timeout=1m")
        .withPropertyValues("paxos.client.ttl=1m", "paxos.client.timeout=1m")
        .withBean("advice", MethodInterceptor.class, () -> advice)
        .withBean(BeanNameAutoProxyCreator.class, () -> proxies)
        .withBean("bank", release)
        .withBean(User.class);
  }

  @ParameterizedTest
  @CsvSource({"false, paxos.enabled=true", "true, paxos.enabled=true", "true, paxos.main=none"})
  void undoesACommandAndFiresTimers(boolean isProxied, String layout) {
    member(isProxied)
        .withPropertyValues(layout, "paxos.cluster=bank")
        .run(
            context -> {
              User user = context.getBean(User.class);
              var replica = user.replica();
              assertThat(AopUtils.isCglibProxy(context.getBean("bank"))).isEqualTo(isProxied);
              assertThat(user.client().exec(new Add("ann", 2)).join()).isEqualTo(2);

              assertThatThrownBy(() -> replica.propose(new Add("ann", Long.MAX_VALUE)).join())
                  .hasCauseInstanceOf(OutcomeUnknownException.class)
                  .hasRootCauseInstanceOf(ArithmeticException.class);

              assertThat(replica.read(State::mails).join().values()).containsExactly("ann got 2");
              assertThat(replica.read(State::balances).join()).isEqualTo(Map.of("ann", 2L));
              assertThat(advised).filteredOn("apply"::equals).hasSize(isProxied ? 2 : 0);
              replica.node().snapshot().join();

              replica.propose(new Close("ann")).join();
              await().atMost(LONG).until(() -> replica.read(State::balances).join().isEmpty());
            });
  }

  @ParameterizedTest
  @CsvSource({"true, paxos.enabled=true", "false, paxos.main=none"})
  @Tag("full")
  void keepsItsTablesOnDisk(boolean isProxied, String layout) {
    member(isProxied)
        .withPropertyValues(
            layout, "paxos.cluster=bank", "paxos.tables.store=disk", "paxos.tables.memory=16MiB")
        .run(
            context -> {
              var replica = context.getBean(User.class).replica();
              replica.propose(new Add("ann", 2)).join();
              IntStream.range(0, 1000)
                  .mapToObj(it -> replica.propose(new Add("x".repeat(500) + it, 1)))
                  .toList()
                  .forEach(CompletableFuture::join);

              await()
                  .atMost(LONG)
                  .until(() -> replica.node().details().statistics().diskBytes() > 0);
              assertThat(replica.propose(new Add("ann", 3)).join()).isEqualTo(5);
            });
  }

  static class BankInCents extends Bank {
    BankInCents() {
      declareMigration(
          2, State::balances, (name, sum, at) -> state().balances().put(name, 100 * sum));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = true)
  void migratesTheRowsOfTheReleaseBefore(boolean isProxied, @TempDir Path data) {
    String[] place = {
      "paxos.id=1",
      "paxos.members=1=127.0.0.1:" + Loopback.freePort(),
      "paxos.data=" + data,
      "paxos.segment-bytes=1m"
    };
    member(isProxied, Bank.class)
        .withPropertyValues(place)
        .run(context -> context.getBean(User.class).replica().propose(new Add("ann", 2)).join());

    member(isProxied, BankInCents.class)
        .withPropertyValues(place)
        .run(
            context -> {
              var replica = context.getBean(User.class).replica();
              assertThat(AopUtils.isCglibProxy(context.getBean("bank"))).isEqualTo(isProxied);
              replica.whenReady().join();

              replica.node().changeMembers(MembershipEdit::upgrade).join();

              await()
                  .atMost(LONG)
                  .until(() -> replica.read(it -> it.balances().hasMigrated(2, "ann")).join());
              assertThat(replica.read(State::balances).join()).isEqualTo(Map.of("ann", 200L));
              var meters = new SimpleMeterRegistry();
              context.getBean(MeterBinder.class).bindTo(meters);
              assertThat(meters.get("paxos.migration.rows.done").gauge().value()).isOne();
            });
  }

  @ParameterizedTest
  @ValueSource(booleans = false)
  @Tag("full")
  void migratesTheRowsOfABeanWithoutAProxy(boolean isProxied, @TempDir Path data) {
    migratesTheRowsOfTheReleaseBefore(isProxied, data);
  }

  static class Remembering extends Bank {
    final List<Long> constants = List.of(1L);
    final List<Long> amounts = new CopyOnWriteArrayList<>();
  }

  @Test
  void refusesAFieldThatCanHoldStateBehindAProxy() {
    member(true, Remembering.class)
        .withPropertyValues("paxos.test-member=true")
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .rootCause()
                    .hasMessageContaining("Remembering.amounts")
                    .hasMessageNotContainingAny("constants", "CGLIB"));
  }

  static class Mailer implements Delivery<String> {
    final Map<Long, String> received = new ConcurrentSkipListMap<>();

    @Override
    public void deliver(NavigableMap<Long, String> batch, Grant grant) {
      received.putAll(batch);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Mails {
    @Bean
    Registration delivery(Replica<State, Command, Long> replica, Mailer mailer) {
      return replica.deliver(State::mails, Sent::new, mailer);
    }
  }

  @Test
  void aBeanDeliversAnOutbox() {
    member(true)
        .withBean(Mailer.class)
        .withUserConfiguration(Mails.class)
        .run(
            context -> {
              var replica = context.getBean(User.class).replica();
              replica.propose(new Add("ann", 1)).join();
              replica.propose(new Add("bob", 2)).join();

              await().atMost(LONG).until(() -> replica.read(State::mails).join().isEmpty());

              assertThat(context.getBean(Mailer.class).received.values())
                  .containsExactly("ann got 1", "bob got 2");
            });
  }

  @EnableAutoConfiguration
  @Import(Bank.class)
  @RestController
  static class Application {
    @Autowired Replica<State, Command, Long> replica;

    @GetMapping("/propose/{amount}")
    CompletableFuture<Long> propose(@PathVariable("amount") long amount) {
      return replica.propose(new Add("ann", amount));
    }

    @GetMapping("/exec/{amount}")
    Long exec(@PathVariable("amount") long amount) {
      return replica.client().exec(new Add("ann", amount)).join();
    }
  }

  @Test
  @Tag("full")
  void answersAnExceptionWith500AndWithoutItsText(@TempDir Path directory) throws Exception {
    int port = Loopback.freePort();
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Application.class)
            .registerShutdownHook(false)
            .properties(
                "server.address=127.0.0.1",
                "server.port=" + port,
                "server.tomcat.basedir=" + directory.toUri().getPath(),
                "spring.mvc.async.request-timeout=1m",
                "paxos.test-member=true",
                "paxos.operation-timeout=1m")
            .run()) {
      context.getBean(Replica.class).whenReady().get();
      assertThat(get(port, "/propose/1").body()).isEqualTo("1");

      for (String path : List.of("/propose/", "/exec/")) {
        HttpResponse<String> response = get(port, path + Long.MAX_VALUE);

        assertThat(response.statusCode()).isEqualTo(500);
        assertThat(response.body())
            .contains("\"code\":\"APPLY_FAILED\"")
            .doesNotContain("overflow", "ArithmeticException");
      }
      assertThat(get(port, "/exec/1").body()).isEqualTo("2");
    }
  }

  private static HttpResponse<String> get(int port, String path) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
  }

  /** Tomcat notes its first directory in a property, and each later one would create it again. */
  @BeforeEach
  @AfterEach
  void forgetTheDirectoryOfTomcat() {
    System.clearProperty("catalina.home");
  }
}
