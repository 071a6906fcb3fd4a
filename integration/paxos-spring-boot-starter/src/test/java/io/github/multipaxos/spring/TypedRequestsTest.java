package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.asyncDispatch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Registration;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.spring.TableMachineTest.Mailer;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.setup.MockMvcBuilders;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;

/** A machine with typed requests, as a bean behind a proxy. */
@Tag("full")
class TypedRequestsTest {

  private static final Duration LONG = Duration.ofMinutes(1);

  record User(long id, String name) {}

  record State(Table<Long, User> users, Table<Long, String> mails, Tokens ids) {}

  sealed interface Request {}

  static class Club extends TableMachine<State, Request, Object> {
    static final Index<User, String> NAME = Index.of("name", String.class, User::name).unique();

    Club() {
      declareIndex(State::users, NAME);
      declareOutbox(State::mails, State::ids);
    }

    @Override
    public String name() {
      return "club";
    }

    record Join(String name) implements Request, Command<Club, User> {
      @Override
      public User applyTo(Club club, Moment at) {
        User user = new User(club.state().ids().next(at), name);
        club.state().mails().put(user.id(), "welcome, " + name);
        club.state().users().put(user.id(), user);
        return user;
      }
    }

    record Find(String name) implements Request, Query<State, Optional<User>> {
      @Override
      public Optional<User> readFrom(State state, Moment at) {
        return state.users().by(NAME, name).values().stream().findFirst();
      }
    }

    /** Waits until a number of these queries run at once. */
    record Meet() implements Request, Query<State, String> {
      static final int COUNT = Runtime.getRuntime().availableProcessors() + 2; // above the default
      static final CyclicBarrier ALL = new CyclicBarrier(COUNT);

      @Override
      public String readFrom(State state, Moment at) {
        assertThatCode(() -> ALL.await(1, TimeUnit.MINUTES)).doesNotThrowAnyException();
        return Thread.currentThread().getName();
      }
    }
  }

  @RestController
  record Users(PaxosClient<Request, Object, String> client) {
    @PostMapping("/users")
    CompletableFuture<User> join(
        @RequestHeader("Idempotency-Key") String key, @RequestParam("name") String name) {
      return client.call(
          new Club.Join(name), CallOptions.defaults().withKey(key, Duration.ofDays(1)));
    }
  }

  static class Mails {
    @Bean
    Registration delivery(Replica<State, Request, Object> replica, Mailer mailer) {
      return replica.deliver(State::mails, mailer);
    }
  }

  record Member(Replica<State, Request, Object> replica) {}

  private final List<String> advised = new CopyOnWriteArrayList<>();

  private WebApplicationContextRunner member() {
    MethodInterceptor advice =
        call -> {
          advised.add(call.getMethod().getName());
          return call.proceed();
        };
    BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator();
    proxies.setBeanNames("club");
    proxies.setInterceptorNames("advice");
    return new WebApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
        .withPropertyValues("paxos.test-member=true", "paxos.operation-timeout=1m")
        .withPropertyValues("paxos.client.ttl=1m", "paxos.client.timeout=1m")
        .withBean("advice", MethodInterceptor.class, () -> advice)
        .withBean(BeanNameAutoProxyCreator.class, () -> proxies)
        .withBean("club", Club.class)
        .withBean(Users.class)
        .withBean(Member.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"club", "none"})
  void runsAKeyOnceAndDeliversItsMail(String main) {
    member()
        .withPropertyValues("paxos.main=" + main, "paxos.cluster=club")
        .withBean(Mailer.class)
        .withUserConfiguration(Mails.class)
        .run(
            context -> {
              Users users = context.getBean(Users.class);
              var replica = context.getBean(Member.class).replica();
              assertThat(AopUtils.isCglibProxy(context.getBean("club"))).isTrue();

              User ann = users.join("first", "ann").join();

              assertThat(users.join("first", "ann").join()).isEqualTo(ann);
              assertThat(users.client().call(new Club.Find("ann")).join()).contains(ann);
              assertThat(users.client().call(new Club.Find("bob")).join()).isEmpty();
              await().atMost(LONG).until(() -> replica.read(State::mails).join().isEmpty());
              assertThat(context.getBean(Mailer.class).received.values())
                  .containsExactly("welcome, ann");
              assertThat(advised).containsOnlyOnce("apply").doesNotContain("query");
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"club", "none"})
  void runsAsManyQueriesAtOnceAsThePropertySays(String main) {
    member()
        .withPropertyValues(
            "paxos.main=" + main, "paxos.cluster=club", "paxos.query-threads=" + Club.Meet.COUNT)
        .run(
            context -> {
              var client = context.getBean(Users.class).client();

              var queries =
                  Stream.generate(() -> client.call(new Club.Meet()))
                      .limit(Club.Meet.COUNT)
                      .toList();

              assertThat(queries)
                  .allSatisfy(it -> assertThat(it.join()).startsWith("paxos-queries"));
            });
  }

  @EnableWebMvc
  static class Web {}

  /** An application may give its own refusals the same codes, so no code changes the status. */
  @Test
  void answersTheFailuresOfKeysAndIndexesWithTheirCodes() {
    member()
        .withUserConfiguration(Web.class)
        .run(
            context -> {
              MockMvc http = MockMvcBuilders.webAppContextSetup(context).build();
              String first = join(http, "first", "ann");

              assertThat(join(http, "first", "ann")).startsWith("200").isEqualTo(first);
              assertThat(join(http, "first", "bob")).startsWith("422").contains("KEY_USED");
              assertThat(join(http, "second", "ann")).startsWith("400").contains("DUPLICATE");
              assertThat(join(http, "x".repeat(256), "bob")).startsWith("400").contains("1 to 255");

              context.getBean(Member.class).replica().node().erase().join();

              assertThat(join(http, "first", "ann"))
                  .startsWith("504")
                  .contains("RESULT_LOST", "was applied");
              assertThat(join(http, "second", "ann")).startsWith("400").contains("DUPLICATE");
            });
  }

  private static String join(MockMvc http, String key, String name) throws Exception {
    var started =
        http.perform(post("/users").header("Idempotency-Key", key).param("name", name)).andReturn();
    started.getAsyncResult(LONG.toMillis());
    var response = http.perform(asyncDispatch(started)).andReturn().getResponse();
    return response.getStatus() + " " + response.getContentAsString();
  }
}
