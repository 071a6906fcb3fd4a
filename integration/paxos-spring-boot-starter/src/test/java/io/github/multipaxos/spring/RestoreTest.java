package io.github.multipaxos.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What runs while the first group restores its snapshot (rule E15). */
@Tag("full")
class RestoreTest {

  private final String status = "127.0.0.1:" + Loopback.freePort();
  private final String members = "paxos.members=1=127.0.0.1:" + Loopback.freePort();
  @TempDir Path data;

  interface OnRestore {
    void run(BeanFactory beans) throws IOException;
  }

  @Configuration(proxyBeanMethods = false)
  static class First {
    @Bean
    Codec<String> commands() {
      return Codec.strings();
    }

    @Bean
    @PaxosGroup("first")
    StateMachine<String, Long> first(OnRestore onRestore, BeanFactory beans) {
      return new Echo() {
        @Override
        public void restore(InputStream in) {
          try {
            onRestore.run(beans);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          super.restore(in);
        }
      };
    }
  }

  /** Has no group, so that its member is a node without a host. */
  @Configuration(proxyBeanMethods = false)
  static class Alone {
    @Bean
    Codec<String> commands() {
      return Codec.strings();
    }

    @Bean
    StateMachine<String, Long> only(OnRestore onRestore, BeanFactory beans) {
      return new First().first(onRestore, beans);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class Others {
    @Bean
    @PaxosGroup("dependent")
    StateMachine<String, Long> dependent(@PaxosGroup("first") PaxosNode<String, Long> first) {
      return new Echo();
    }

    @Bean
    @PaxosGroup("free")
    StateMachine<String, Long> free() {
      return new Echo();
    }
  }

  private ApplicationContextRunner stored(boolean hasOthers, OnRestore onRestore) {
    return stored(First.class, hasOthers, onRestore);
  }

  /** Runs the application once, so that the next start has a snapshot. */
  private ApplicationContextRunner stored(
      Class<?> application, boolean hasOthers, OnRestore onRestore) {
    var runner =
        new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(PaxosAutoConfiguration.class))
            .withUserConfiguration(application)
            .withBean(OnRestore.class, () -> onRestore)
            .withPropertyValues(
                "paxos.id=1", members, "paxos.data=" + data, "paxos.segment-bytes=1m")
            .withPropertyValues("paxos.operation-timeout=1m", "paxos.status.listen=" + status);
    if (hasOthers) {
      runner =
          runner
              .withUserConfiguration(Others.class)
              .withPropertyValues("paxos.main=first", "paxos.coordination=true");
    }
    runner.run(
        context -> {
          @SuppressWarnings("unchecked") // the first state machine takes strings
          PaxosNode<String, Long> node = context.getBean(PaxosNode.class);
          node.propose("word").join();
          node.snapshot().join();
          context.getBeanProvider(PaxosHost.class).ifAvailable(it -> it.whenReady().join());
        });
    return runner;
  }

  private String get(String path) throws IOException {
    var http = (HttpURLConnection) URI.create("http://" + status + path).toURL().openConnection();
    int code = http.getResponseCode();
    try (InputStream in = code == 200 ? http.getInputStream() : http.getErrorStream()) {
      return code + " " + new String(in.readAllBytes(), UTF_8);
    }
  }

  @Test
  void theOtherGroupsRunUnlessTheyInjectTheRestoringOne() {
    List<String> running = new ArrayList<>();

    stored(true, beans -> running.addAll(beans.getBean(PaxosHost.class).groups().keySet()))
        .run(
            context ->
                assertThat(context.getBean(PaxosHost.class).groups())
                    .containsOnlyKeys("main", "dependent", "free", "coordination"));

    assertThat(running).containsExactly("coordination", "free");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theStatusPortShowsTheRestore(boolean hasOthers) {
    List<String> answers = new ArrayList<>();

    stored(hasOthers, beans -> answers.addAll(List.of(get("/live"), get("/ready"))))
        .run(
            context ->
                await().atMost(Duration.ofMinutes(1)).until(() -> get("/ready").startsWith("200")));

    assertThat(answers.get(0)).startsWith("200");
    assertThat(answers.get(1)).startsWith("503").contains("restores its snapshot");
  }

  @ParameterizedTest
  @ValueSource(classes = {Alone.class, First.class})
  void aConnectionToTheStatusPortOutlastsTheStart(Class<?> application) throws IOException {
    URI page = URI.create("http://" + status);
    try (Socket socket = new Socket()) {
      OnRestore connect =
          beans -> socket.connect(new InetSocketAddress(page.getHost(), page.getPort()));

      stored(application, false, connect)
          .run(
              context -> {
                socket
                    .getOutputStream()
                    .write("GET /status HTTP/1.1\r\nConnection: close\r\n\r\n".getBytes(UTF_8));

                assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 200")
                    .contains("\"slots\"");
              });
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedRestoreClosesTheStatusPort(boolean hasOthers) {
    OnRestore fail =
        beans -> {
          throw new IOException("unreadable");
        };

    stored(hasOthers, fail)
        .run(context -> assertThat(context).getFailure().hasRootCauseMessage("unreadable"));

    assertThatThrownBy(() -> get("/live")).isInstanceOf(ConnectException.class);
  }
}
