package io.github.multipaxos.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Grant;
import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.spi.DurableLog;
import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.spring.shedlock.PaxosLockProvider;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.web.context.WebServerGracefulShutdownLifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ResolvableType;
import org.springframework.integration.support.locks.DefaultLockRegistry;
import org.springframework.integration.support.locks.LockRegistry;

class AutoConfigurationTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final ApplicationContextRunner plain =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class));
  private final String port = "127.0.0.1:" + Loopback.freePort();

  @TempDir Path data;

  private ApplicationContextRunner member(String... properties) {
    return plain
        .withPropertyValues(
            "paxos.id=1",
            "paxos.members=1=127.0.0.1:" + Loopback.freePort(),
            "paxos.data=" + data,
            "paxos.segment-bytes=1m",
            "paxos.max-reconnect=50ms", // a founder listens for five times as long
            "paxos.client.ttl=1m",
            "paxos.client.timeout=1m")
        .withPropertyValues(properties);
  }

  private ApplicationContextRunner remote(String... properties) {
    return plain
        .withPropertyValues("paxos.servers[0]=" + port, "paxos.client.timeout=1m")
        .withPropertyValues(properties);
  }

  @Configuration(proxyBeanMethods = false)
  static class EchoService {
    @Bean
    Service<String, Long, String> service() {
      return Echo.SERVICE;
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class PlainMachine {
    @Bean
    StateMachine<String, Long> machine() {
      return new Echo();
    }

    @Bean
    Codec<Long> another() {
      return Codec.longs();
    }

    @Bean
    Codec<String> commands() {
      return Codec.strings();
    }
  }

  @Test
  void doesNothingWithoutProperties() {
    plain
        .withUserConfiguration(PlainMachine.class)
        .run(it -> assertThat(it.getBeanDefinitionNames()).noneMatch(n -> n.startsWith("paxos")));
  }

  @Test
  void givesCoordinationWithoutTheOptionalLibraries() {
    member()
        .withClassLoader(
            new FilteredClassLoader(
                "net.javacrumbs",
                "io.micrometer",
                "org.springframework.integration",
                "org.springframework.boot.actuate"))
        .run(
            context -> {
              assertThat(context.getBean(Coordination.class).reserveIds(1).join()).isPositive();
              assertThat(context).doesNotHaveBean(LockProvider.class);
              assertThat(context).doesNotHaveBean("paxosHealthIndicator");
            });
  }

  @Test
  void givesAServiceItsTypesAndServesRemoteClients() {
    member("paxos.serve.listen=" + port, "paxos.serve.password=correct horse")
        .withUserConfiguration(EchoService.class)
        .withBean(Echo.Served.class)
        .run(
            server -> {
              assertThat(server).doesNotHaveBean(Coordination.class).hasSingleBean(PaxosNode.class);
              assertThat(count(server, Endpoint.class, String.class, Long.class, String.class))
                  .isOne();
              assertEchoClient(server);
              remote("paxos.client.password=correct horse")
                  .withUserConfiguration(EchoService.class)
                  .run(AutoConfigurationTest::assertEchoClient);
            });
  }

  @SuppressWarnings("unchecked")
  private static void assertEchoClient(AssertableApplicationContext context) {
    assertThat(count(context, PaxosClient.class, String.class, Long.class, String.class)).isOne();
    assertThat(count(context, PaxosClient.class, Long.class, Long.class, String.class)).isZero();
    assertThat(context.getBean(PaxosClient.class).exec("four").join()).isEqualTo(4L);
  }

  private static int count(ListableBeanFactory beans, Class<?> raw, Class<?>... arguments) {
    return beans.getBeanNamesForType(ResolvableType.forClassWithGenerics(raw, arguments)).length;
  }

  @Test
  @SuppressWarnings("unchecked")
  void givesAPlainStateMachineItsNode() {
    NodeCustomizer<String> renaming = node -> node.cluster("renamed");
    member()
        .withUserConfiguration(PlainMachine.class)
        .withBean(NodeCustomizer.class, () -> renaming)
        .run(
            context -> {
              assertThat(count(context, PaxosNode.class, String.class, Long.class)).isOne();
              assertThat(context).doesNotHaveBean(PaxosClient.class);
              PaxosNode<String, Long> node = context.getBean(PaxosNode.class);
              assertThat(node.propose("one", PATIENCE).join()).isEqualTo(3);
              assertThat(node.details().identity().cluster().name()).isEqualTo("renamed");
            });
  }

  @Test
  void theBeansOfTheApplicationWin() {
    try (TestCluster cluster = new TestCluster(ClientOptions.defaults())) {
      member()
          .withBean(Coordination.class, () -> cluster.member(1))
          .withBean(DefaultLockRegistry.class)
          .run(
              context -> {
                assertThat(context)
                    .hasSingleBean(Coordination.class)
                    .hasSingleBean(LockRegistry.class);
                assertThat(context).hasSingleBean(PaxosLockProvider.class);
                assertThat(data).isEmptyDirectory();
              });
    }
  }

  @Test
  void theHealthOfARemoteClientFollowsItsSession() {
    remote("paxos.client.ttl=2s")
        .run(
            client -> {
              SimpleMeterRegistry meters = new SimpleMeterRegistry();
              client.getBean(MeterBinder.class).bindTo(meters);
              assertThat(meters.get("paxos.client.safe").gauge().value()).isZero();
              HealthIndicator indicator =
                  client.getBean("paxosHealthIndicator", HealthIndicator.class);
              member("paxos.serve.listen=" + port)
                  .run(
                      server ->
                          await()
                              .atMost(PATIENCE)
                              .until(() -> indicator.health().getStatus().equals(Status.UP)));

              await()
                  .atMost(PATIENCE)
                  .until(() -> indicator.health().getStatus().equals(Status.OUT_OF_SERVICE));
              assertThat(indicator.health().getDetails().toString()).contains("paxos.servers");
            });
  }

  @Test
  void aTaskRunsOnOneInstanceAndMovesToARemoteClient() {
    BlockingQueue<Grant> grants = new LinkedBlockingQueue<>();
    ApplicationContextRunner client = remote().withBean("job", LeaderTask.class, () -> grants::add);
    member("paxos.serve.listen=" + port)
        .withBean("job", LeaderTask.class, () -> grants::add)
        .run(
            server -> {
              Grant first = grants.take();
              Coordination coordination = server.getBean(Coordination.class);
              assertThat(coordination.isHeld(first.token()).join()).isTrue();
              client.run(
                  context -> {
                    assertThat(context)
                        .hasSingleBean(LockProvider.class)
                        .doesNotHaveBean(PaxosNode.class);
                    await()
                        .atMost(PATIENCE)
                        .until(
                            () -> !coordination.locks("tasks/").join().get(0).waiters().isEmpty());
                    assertThat(grants).isEmpty();
                    server.getBean("paxosLeaderTasks", SmartLifecycle.class).stop();
                    assertThat(grants.take().token()).isGreaterThan(first.token());
                  });
            });
  }

  @Test
  void tasksStopAfterTheWebServerAndBeforeTheNode() {
    AtomicReference<PaxosNode<?, ?>> node = new AtomicReference<>();
    CountDownLatch started = new CountDownLatch(1);
    CompletableFuture<Boolean> wasLiveAtTheEnd = new CompletableFuture<>();
    LeaderTask task =
        grant -> {
          try {
            started.countDown();
            new CountDownLatch(1).await();
          } finally {
            wasLiveAtTheEnd.complete(node.get().details().health().isLive());
          }
        };
    member()
        .withUserConfiguration(PlainMachine.class)
        .withBean(LeaderTask.class, () -> task)
        .run(
            context -> {
              node.set(context.getBean(PaxosNode.class));
              started.await();
              assertThat(context.getBean("paxosLeaderTasks", SmartLifecycle.class).getPhase())
                  .isLessThan(WebServerGracefulShutdownLifecycle.SMART_LIFECYCLE_PHASE - 1024);
            });

    assertThat(wasLiveAtTheEnd).isCompletedWithValue(true);
    assertThat(node.get().details().health().isLive()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          paxos.heartbeat=often        | paxos.heartbeat: expected
          paxos.client.ttl=1ms         | paxos.client.ttl: ttl must be
          paxos.ssl-bundle=absent      | there is no SSL bundle 'absent'
          paxos.maxWatches=9 | paxos.maxWatches is for the port of remote clients
          paxos.serve.listen=127.0.0.1 | needs a host and a port
          paxos.status.password=${NO}  | paxos.status.password has an unresolved placeholder
          PAXOS_BOOTSTRAP=false        | told to use an existing data directory
          paxos.sessions.max-ttl=1s    | is no setting
          paxos.status.changes=true    | has no effect without paxos.status.listen
          """)
  void namesABadProperty(String property, String message) {
    member(property).run(it -> assertThat(it).getFailure().hasStackTraceContaining(message));
  }

  @ParameterizedTest
  @CsvSource({"paxos.ssl-bundle, a", "paxos.tls.cert-file, a", "paxos.listen, 127.0.0.1"})
  void refusesAPropertyThatATransportBeanHasNotRead(String key, String value) {
    member(key + "=" + value)
        .withBean(Transport.class, NettyTransport::create)
        .run(it -> assertThat(it).getFailure().hasStackTraceContaining(key + " has no effect"));
  }

  @Test
  void showsHeldLocksOnThePageAndInTheMetrics() {
    member("paxos.status.listen=127.0.0.1:" + Loopback.freePort())
        .run(
            context -> {
              SimpleMeterRegistry meters = new SimpleMeterRegistry();
              context.getBean(MeterBinder.class).bindTo(meters);
              URI status = context.getBean(OperationsServer.class).page().resolve("status.txt");

              Coordination locks = context.getBean(Coordination.class);
              assertThat(locks.lock("billing").acquire(PATIENCE).join()).isPresent();

              await()
                  .atMost(PATIENCE)
                  .untilAsserted(
                      () -> {
                        try (var page = status.toURL().openStream()) {
                          assertThat(page).asString(UTF_8).containsPattern("billing +holds");
                        }
                        assertThat(meters.get("paxos.locks.held").tag("node", "1").gauge().value())
                            .isOne();
                      });
            });
  }

  @Test
  void aNodeThatJoinsStartsAlthoughItMayFoundNoCluster() {
    member("PAXOS_BOOTSTRAP=false", "paxos.join=true")
        .withUserConfiguration(PlainMachine.class)
        .run(it -> assertThat(it).hasSingleBean(PaxosNode.class));
  }

  @Test
  void startsWithASettingOfAPartThatABeanReplaces() {
    member()
        .withBean(DurableLog.class, () -> FileLog.in(data))
        .run(it -> assertThat(it).hasSingleBean(PaxosNode.class));
  }

  @Test
  void namesAMissingBean() {
    member()
        .withBean(Echo.Served.class)
        .run(it -> assertThat(it).getFailure().hasMessageContaining("Service<java.lang.String"));
  }

  @Test
  void usesSslBundlesAndFollowsTheirReloads() throws Exception {
    X509Bundle authority =
        certificate("authority").setIsCertificateAuthority(true).buildSelfSigned();
    DefaultSslBundleRegistry bundles =
        new DefaultSslBundleRegistry("a", bundle("first", authority));
    int status = Loopback.freePort();
    member(
            "paxos.ssl-bundle=a",
            "paxos.serve.listen=" + port,
            "paxos.serve.ssl-bundle=a",
            "paxos.status.listen=127.0.0.1:" + status,
            "paxos.status.tls=true")
        .withBean(SslBundles.class, () -> bundles)
        .run(
            server -> {
              remote("paxos.client.ssl-bundle=a")
                  .withBean(SslBundles.class, () -> bundles)
                  .run(
                      it ->
                          assertThat(it.getBean(Coordination.class).reserveIds(1).join())
                              .isPositive());
              SSLContext visitor = bundles.getBundle("a").createSslContext();
              assertThat(subjectAt(status, visitor)).isEqualTo("CN=first");
              bundles.updateBundle("a", bundle("second", authority));
              assertThat(subjectAt(status, bundle("visitor", authority).createSslContext()))
                  .isEqualTo("CN=second");
            });
  }

  @Test
  @Tag("full") // two members found two groups
  void allGroupsShareTheBundleAndTheStatusPage() throws Exception {
    X509Bundle authority =
        certificate("authority").setIsCertificateAuthority(true).buildSelfSigned();
    SslBundles bundles = new DefaultSslBundleRegistry("a", bundle("member", authority));
    int peers = Loopback.freePort();
    ApplicationContextRunner member =
        member("paxos.ssl-bundle=a", "paxos.coordination=true")
            .withPropertyValues("paxos.members=1=127.0.0.1:" + peers + ",2=" + port)
            .withUserConfiguration(PlainMachine.class)
            .withBean(SslBundles.class, () -> bundles);
    String status = "127.0.0.1:" + Loopback.freePort();

    member
        .withPropertyValues("paxos.data=" + data.resolve("1"), "paxos.status.listen=" + status)
        .run(
            first ->
                member
                    .withPropertyValues("paxos.id=2", "paxos.data=" + data.resolve("2"))
                    .run(
                        second -> {
                          assertThat(second.getBean(Coordination.class).reserveIds(1).join())
                              .isPositive();
                          assertThat(subjectAt(peers, bundles.getBundle("a").createSslContext()))
                              .isEqualTo("CN=member");
                          try (var page =
                              URI.create("http://" + status + "/groups.txt").toURL().openStream()) {
                            assertThat(page).asString(UTF_8).contains("main", "coordination");
                          }
                        }));
  }

  @Test
  void refusesABundleThatWouldTrustPublicAuthorities() throws Exception {
    X509Bundle authority =
        certificate("authority").setIsCertificateAuthority(true).buildSelfSigned();
    KeyStore keys = bundle("member", authority).getStores().getKeyStore();
    SslBundle trustsAll = SslBundle.of(SslStoreBundle.of(keys, "", null));
    member("paxos.ssl-bundle=a")
        .withBean(SslBundles.class, () -> new DefaultSslBundleRegistry("a", trustsAll))
        .run(it -> assertThat(it).getFailure().hasMessageContaining("needs a truststore"));
  }

  private static String subjectAt(int port, SSLContext context) throws IOException {
    try (var socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
      socket.startHandshake();
      return socket.getSession().getPeerPrincipal().getName();
    }
  }

  private static CertificateBuilder certificate(String name) {
    return new CertificateBuilder()
        .subject("CN=" + name)
        .notBefore(Instant.now().minusSeconds(3600))
        .notAfter(Instant.now().plusSeconds(3600));
  }

  private static SslBundle bundle(String name, X509Bundle authority) throws Exception {
    X509Bundle issued = certificate(name).addSanIpAddress("127.0.0.1").buildIssuedBy(authority);
    KeyStore keys = KeyStore.getInstance("JKS");
    keys.load(null, null);
    keys.setKeyEntry(
        "own", issued.getKeyPair().getPrivate(), new char[0], issued.getCertificatePath());
    KeyStore trusted = KeyStore.getInstance("JKS");
    trusted.load(null, null);
    trusted.setCertificateEntry("authority", authority.getCertificate());
    return SslBundle.of(SslStoreBundle.of(keys, "", trusted), SslBundleKey.of(""));
  }

  @Test
  void theRemoteClientReadsWhetherToRepeatQueries() {
    remote("paxos.client.repeat-queries=perhaps")
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .hasMessageContainingAll("paxos.client.repeat-queries", "perhaps"));
  }
}
