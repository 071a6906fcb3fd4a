package io.github.multipaxos.devtools;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits a running application, which DevTools then restarts with a new class loader. */
class DevToolsIT {

  private static final String SOURCE =
      """
      package bank;

      import io.github.multipaxos.Moment;
      import io.github.multipaxos.replica.*;
      import io.github.multipaxos.request.Command;
      import io.github.multipaxos.table.Table;
      import java.util.concurrent.CompletableFuture;
      import org.springframework.boot.SpringApplication;
      import org.springframework.boot.autoconfigure.SpringBootApplication;
      import org.springframework.boot.context.event.ApplicationReadyEvent;
      import org.springframework.context.event.EventListener;
      import org.springframework.stereotype.Component;
      import org.springframework.web.bind.annotation.*;

      @SpringBootApplication
      public class Application {
        public static void main(String[] arguments) {
          SpringApplication.run(Application.class, arguments);
        }

        @EventListener
        void onReady(ApplicationReadyEvent event) {
          System.out.println("step STEP has the port "
              + event.getApplicationContext().getEnvironment().getProperty("local.server.port")
              + " and a " + Bank.class.getClassLoader().getClass().getSimpleName() + ".");
        }
      }

      @Component
      class Bank extends TableMachine<Bank.State, Bank.Request, Object> {
        record State(Table<String, Account> accounts) {}

        record Account(long balance) {}

        sealed interface Request {}

        record Deposit(String name) implements Request, Command<Bank, Account> {
          @Override
          public Account applyTo(Bank bank, Moment at) {
            return bank.state().accounts().merge(
                name, new Account(STEP), (old, more) -> new Account(old.balance + more.balance));
          }
        }
      }

      @RestController
      class Counter {
        private final Replica<Bank.State, Bank.Request, Object> bank;

        Counter(Replica<Bank.State, Bank.Request, Object> bank) {
          this.bank = bank;
          if (STEP < 0) {
            throw new IllegalStateException("a mistake in the edit");
          }
        }

        @PostMapping("/deposits")
        CompletableFuture<String> deposit() {
          return bank.client().call(new Bank.Deposit("ann")).thenApply(it -> "" + it.balance());
        }
      }
      """;

  /** DevTools would watch and reload every directory, and users have the library in jars. */
  private static final String JARS =
      Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
          .filter(it -> it.endsWith(".jar"))
          .collect(Collectors.joining(File.pathSeparator));

  private final HttpClient http = HttpClient.newHttpClient();

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsTheDataThroughEditsAndThroughAStartThatFails(boolean hasLocks) throws Exception {
    compile(1);
    try (Child application = start(hasLocks)) {
      assertThat(deposit(application, 1)).isEqualTo("1");
      assertThat(deposit(application, 1)).isEqualTo("2");

      compile(10);
      assertThat(deposit(application, 10)).isEqualTo("12");

      compile(-1); // fails when the member already has its directory
      application.awaitOutput("Application run failed").awaitOutput("a mistake in the edit");
      compile(100);
      assertThat(deposit(application, 100)).isEqualTo("112");
    }
  }

  /** Compiles the application with deposits of this size. DevTools must not see half an edit. */
  private void compile(int step) throws IOException {
    Path source = directory.resolve("Application.java");
    Files.writeString(source, SOURCE.replace("STEP", String.valueOf(step)));
    Path built = directory.resolve("built");
    String[] arguments = {"-proc:none", "-cp", JARS, "-d", built.toString(), source.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();

    Path watched = Files.createDirectories(directory.resolve("classes/bank"));
    try (Stream<Path> files = Files.list(built.resolve("bank"))) {
      for (Path file : files.toList()) {
        Files.move(file, watched.resolve(file.getFileName()), REPLACE_EXISTING);
      }
    }
  }

  private Child start(boolean hasLocks) throws IOException {
    return Jvm.small(256)
        .environment(Map.of("CLASSPATH", directory.resolve("classes") + File.pathSeparator + JARS))
        .add("-Duser.home=" + directory) // DevTools reads the developer's settings there
        .add("-Djava.io.tmpdir=" + directory, "bank.Application")
        .add("--server.address=127.0.0.1", "--server.port=0")
        .add("--spring.devtools.livereload.enabled=false")
        .add("--paxos.development=true", "--paxos.data=" + directory.resolve("data"))
        .add("--paxos.segment-bytes=1m", "--paxos.coordination=" + hasLocks)
        .add("--paxos.status.listen=127.0.0.1:" + Loopback.freePort()) // each restart needs it back
        .start(directory.resolve("output"));
  }

  /** Waits until the edit with this step runs, and returns the balance after a deposit. */
  private String deposit(Child application, int step) throws IOException, InterruptedException {
    var ready =
        application.awaitMatch(
            Pattern.compile("step " + step + " has the port (\\d+) and a (\\w+)\\."));
    assertThat(ready.group(2)).isEqualTo("RestartClassLoader");
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ready.group(1) + "/deposits"))
            .timeout(Duration.ofMinutes(1))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(application.output()).isEqualTo(200);
    return answer.body();
  }
}
