package io.github.multipaxos.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.watch.Feed;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.OverridingClassLoader;

/** A {@link RecordMachine} as the only bean of an application. */
class RecordMachineTest {

  private final ApplicationContextRunner plain =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
          .withPropertyValues("paxos.client.ttl=1m", "paxos.client.timeout=1m");
  private final String members = "paxos.members=1=127.0.0.1:" + Loopback.freePort();

  @TempDir Path data;

  record Total(long sum) {}

  record Add(long amount) {}

  record Added(long amount) {}

  static class Sum extends RecordMachine<Total, Add, Long> {
    Sum() {
      super(new Total(0));
    }

    @Override
    public String name() {
      return "sum";
    }

    @Override
    protected Class<?> eventType() {
      return Added.class;
    }

    @Override
    public Long apply(Add add, Moment at) {
      if (add.amount() < 0) {
        throw new RefusedException("only more");
      }
      setState(new Total(state().sum() + add.amount()));
      return state().sum();
    }
  }

  record User(
      Replica<Total, Add, Long> replica,
      PaxosClient<Add, Long, Added> client,
      PaxosClient<Add, Long, Object> untyped,
      PaxosClient<Add, Long, ?> any) {}

  private ApplicationContextRunner member() {
    return plain.withPropertyValues(
        "paxos.id=1",
        members,
        "paxos.data=" + data,
        "paxos.segment-bytes=1m",
        "paxos.operation-timeout=1m");
  }

  private ApplicationContextRunner inTest() {
    return member().withPropertyValues("paxos.test-member=true");
  }

  private static long add(ApplicationContext context, long amount) {
    return context.getBean(User.class).replica().propose(new Add(amount)).join();
  }

  static class Remembering extends Sum {
    final List<Long> constants = List.of(1L);
    final List<Long> amounts = new CopyOnWriteArrayList<>();
  }

  @Test
  void refusesAFieldThatCanHoldStateBehindAProxy() {
    BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator();
    proxies.setBeanNames("sum");

    inTest()
        .withBean(BeanNameAutoProxyCreator.class, () -> proxies)
        .withBean("sum", Remembering.class)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .rootCause()
                    .hasMessageContaining("Remembering.amounts")
                    .hasMessageNotContainingAny("constants", "CGLIB"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"paxos.enabled=true", "paxos.coordination=true"})
  void givesAReplicaAClientHealthAndMetricsThroughAProxy(String layout) {
    List<String> calls = new CopyOnWriteArrayList<>();
    MethodInterceptor advice =
        call -> {
          calls.add(call.getMethod().getName());
          return call.proceed();
        };
    BeanNameAutoProxyCreator proxies = new BeanNameAutoProxyCreator(); // by default of interfaces
    proxies.setBeanNames("sum");
    proxies.setInterceptorNames("advice");

    inTest()
        .withPropertyValues(layout)
        .withBean("advice", MethodInterceptor.class, () -> advice)
        .withBean(BeanNameAutoProxyCreator.class, () -> proxies)
        .withBean("sum", Sum.class)
        .withBean(User.class)
        .run(
            context -> {
              User user = context.getBean(User.class);
              assertThat(AopUtils.isCglibProxy(context.getBean("sum"))).isTrue();
              assertThatThrownBy(() -> add(context, -1))
                  .hasCauseInstanceOf(RefusedException.class)
                  .hasRootCauseMessage("only more");
              assertThat(add(context, 2)).isEqualTo(2);
              assertThat(user.client().exec(new Add(3)).join()).isEqualTo(5);
              assertThat(user.replica().read(Total::sum).join()).isEqualTo(5);
              assertThat(user.client()).isSameAs(user.untyped()).isSameAs(user.any());
              assertThat(calls).contains("apply");
              assertThat(context.getBean(PaxosNode.class)).isSameAs(user.replica().node());
              SimpleMeterRegistry meters = new SimpleMeterRegistry();
              context.getBean(MeterBinder.class).bindTo(meters);
              assertThat(meters.getMeters()).hasSizeGreaterThan(10);
              var refusals = meters.get("paxos.requests").tags("type", "Add", "outcome", "refused");
              assertThat(refusals.functionCounter().count()).isOne();
              assertThat(context.getBean(HealthIndicator.class).health().getDetails())
                  .containsEntry("node", 1);
            });
  }

  record Mistaken(Replica<Total, String, Long> replica) {}

  @ParameterizedTest
  @ValueSource(strings = {"paxos.enabled=true", "paxos.main=sum"})
  void refusesAnInjectionPointOfOtherTypes(String layout) {
    inTest()
        .withPropertyValues(layout)
        .withBean(Mistaken.class)
        .withBean(Sum.class)
        .run(
            context -> assertThat(context).getFailure().hasMessageContaining("No qualifying bean"));
  }

  @Configuration(proxyBeanMethods = false)
  static class Hidden {
    @Bean
    ServiceMachine<Add, Long, Object> sum() {
      return new Sum();
    }
  }

  @Test
  void refusesABeanThatHidesItsClass() {
    inTest()
        .withUserConfiguration(Hidden.class)
        .run(context -> assertThat(context).getFailure().hasMessageContaining("return that class"));
  }

  @Configuration(proxyBeanMethods = false)
  static class Regions {
    @Bean
    @PaxosGroup("eu")
    Sum europe(@SuppressWarnings("unused") Coordination locks) { // a bean of another group
      return new Sum();
    }

    @Bean
    @PaxosGroup("us")
    Sum america() {
      return new Sum();
    }
  }

  record Shop(
      @PaxosGroup("eu") Replica<Total, Add, Long> europe,
      @PaxosGroup("us") Replica<Total, Add, Long> america,
      @PaxosGroup("us") PaxosClient<Add, Long, Added> client) {}

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void runsSeveralGroups(boolean isLazy) {
    inTest()
        .withPropertyValues("paxos.main=eu", "paxos.coordination=true")
        .withInitializer(
            context ->
                context.addBeanFactoryPostProcessor( // so that the host is created first
                    beans -> beans.getBeanDefinition("europe").setLazyInit(isLazy)))
        .withUserConfiguration(Regions.class)
        .run(
            context -> {
              Shop shop = context.getAutowireCapableBeanFactory().createBean(Shop.class);
              assertThat(shop.europe().propose(new Add(1)).join()).isEqualTo(1);
              assertThat(shop.america().propose(new Add(10)).join()).isEqualTo(10);
              assertThat(shop.client().exec(new Add(10)).join()).isEqualTo(20);
            });
  }

  /** What an application has had before. */
  static class OldSum implements ServiceMachine<Add, Long, String> {
    private final CborSnapshots<Total> snapshots = CborSnapshots.of(Total.class);
    private final Feed<String> feed = Feed.retaining(1024, String::length);
    private Total total = new Total(0);

    @Override
    public Long apply(Add add, Moment at) {
      total = new Total(total.sum() + add.amount());
      return total.sum();
    }

    @Override
    public Long query(Add query, Moment at) {
      return total.sum();
    }

    @Override
    public Feed<String> feed() {
      return feed;
    }

    @Override
    public Snapshot snapshot() {
      return snapshots.capture(total);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      total = snapshots.restore(in);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class OldApplication {
    @Bean
    Service<Add, Long, String> service() {
      return Service.of(
          "sum",
          CborCodec.of(Add.class),
          CborCodec.ofType(Long.class),
          CborCodec.ofType(String.class));
    }

    @Bean
    OldSum machine() {
      return new OldSum();
    }
  }

  record OldUser(PaxosClient<Add, Long, String> client, PaxosNode<?, ?> node) {}

  record Remote(PaxosClient<Add, Long, Added> client, Coordination locks) {}

  @Test
  @Tag("full")
  void takesOverTheDataOfAServiceMachineAndThenGainsLocksAndRemoteClients() {
    String port = "127.0.0.1:" + Loopback.freePort();
    member()
        .withUserConfiguration(OldApplication.class)
        .withBean(OldUser.class)
        .run(
            context -> {
              OldUser user = context.getBean(OldUser.class);
              user.client().exec(new Add(1)).join();
              user.node().snapshot().join();
              user.client().exec(new Add(2)).join();
            });
    ApplicationContextRunner next = member().withBean(Sum.class).withBean(User.class);

    next.run(context -> assertThat(add(context, 4)).isEqualTo(7));

    next.withPropertyValues("paxos.coordination=true", "paxos.serve.listen=" + port)
        .run(
            member -> {
              assertThat(add(member, 8)).isEqualTo(15);
              plain
                  .withPropertyValues("paxos.servers=" + port, "paxos.coordination=true")
                  .withBean(Sum.class)
                  .withBean(Remote.class)
                  .run(
                      context -> {
                        Remote remote = context.getBean(Remote.class);
                        assertThatThrownBy(() -> remote.client().exec(new Add(-1)).join())
                            .hasCauseInstanceOf(RefusedException.class)
                            .hasMessageContaining("only more");
                        assertThat(remote.client().exec(new Add(16)).join()).isEqualTo(31);
                        assertThat(remote.locks().client()).isNotSameAs(remote.client());
                      });
            });
  }

  /** Injects nothing, so only the starter knows that it must end before the replica. */
  static class LastWords implements DisposableBean {
    Runnable words = () -> {};

    @Override
    public void destroy() {
      words.run();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"paxos.enabled=true", "paxos.main=sum"})
  @Tag("full")
  void closesBothClientsAfterTheApplication(String layout) {
    ApplicationContextRunner runner =
        member()
            .withPropertyValues(layout)
            .withBean(LastWords.class)
            .withBean(Sum.class)
            .withBean(User.class);
    List<PaxosClient<Add, Long, ?>> clients = new CopyOnWriteArrayList<>();

    runner.run(
        context -> {
          User user = context.getBean(User.class);
          clients.addAll(List.of(user.client(), user.replica().client()));
          context.getBean(LastWords.class).words =
              () -> clients.forEach(it -> it.exec(new Add(1)).join());
        });

    assertThat(clients)
        .hasSize(2)
        .allSatisfy(
            it ->
                assertThatThrownBy(() -> it.exec(new Add(1)).join())
                    .hasMessageContaining("the client is closed"));
    runner.run(context -> assertThat(add(context, 0)).isEqualTo(2));
  }

  @Test
  @Tag("full")
  void keepsItsDataWhenItsClassesAreLoadedAgain() throws ClassNotFoundException {
    for (long expected = 1; expected <= 2; expected++) {
      long sum = expected;
      ClassLoader restarted =
          new OverridingClassLoader(getClass().getClassLoader()) {
            @Override
            protected boolean isEligibleForOverriding(String name) {
              return name.startsWith(RecordMachineTest.class.getName());
            }
          };
      Class<?> machine = restarted.loadClass(Sum.class.getName());
      Class<?> visit = restarted.loadClass(Visit.class.getName());

      member()
          .withClassLoader(restarted)
          .withBean(machine)
          .withBean(visit)
          .run(context -> assertThat(context.getBean(visit).toString()).isEqualTo("sum=" + sum));
    }
  }

  record Visit(Replica<Total, Add, Long> replica) {
    @Override
    public String toString() {
      replica.propose(new Add(1)).join();
      replica.node().snapshot().join();
      return "sum=" + replica.read(Total::sum).join();
    }
  }
}
