package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.system.compatibility.EarlierRelease;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs one remote client with the library of commit e21705e9, and with this one (rule TB5). */
@Tag("full")
class EarlierClientIT {

  private static final String CLIENT =
      """
      import io.github.multipaxos.Coded;
      import io.github.multipaxos.Moment;
      import io.github.multipaxos.client.ClientOptions;
      import io.github.multipaxos.client.remote.RemoteClient;
      import io.github.multipaxos.replica.RecordMachine;
      import java.time.Duration;
      import java.util.concurrent.CompletionException;

      public class Client extends RecordMachine<Client.State, Long, Long> {
        record State() {}

        Client() {
          super(new State());
        }

        @Override
        public Long apply(Long number, Moment at) {
          throw new AssertionError("a client applies nothing");
        }

        public static void main(String[] args) {
          // A new JVM on a busy machine can need more than the default timeout to connect.
          Duration minute = Duration.ofMinutes(1);
          var patient = ClientOptions.defaults().withTimeout(minute).withTtl(minute);
          var builder = RemoteClient.builder(new Client().service()).options(patient);
          try (var client = builder.seeds(args[0]).start()) {
            client.exec(1L).join();
            try {
              client.exec(Long.MAX_VALUE).join();
            } catch (CompletionException e) {
              Throwable cause = e.getCause();
              System.out.println(cause.getClass().getSimpleName() + " " + ((Coded) cause).code());
            }
            System.out.println("sum " + client.exec(2L).join());
          }
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  @EnabledIfSystemProperty(named = EarlierRelease.PROPERTY, matches = ".*e21705e9.*")
  void theEarlierClientSeesAnExceptionAsARefusal() throws Exception {
    assertThat(outputOfClientOn(EarlierRelease.jar("kv-server").toString()))
        .contains("RefusedException APPLY_FAILED", "sum 3");
  }

  @Test
  void thisClientSeesAnExceptionAsAnUnknownOutcome() throws Exception {
    assertThat(outputOfClientOn(System.getProperty("java.class.path")))
        .contains("OutcomeUnknownException APPLY_FAILED", "sum 3");
  }

  private String outputOfClientOn(String classPath) throws Exception {
    Path source = Files.writeString(directory.resolve("Client.java"), CLIENT);
    String address = "127.0.0.1:" + Loopback.freePort();
    Map<String, Object> settings =
        Map.of(
            "id",
            1,
            "members",
            Loopback.members(1).toString(),
            "data",
            directory.resolve("data"),
            "segment-bytes",
            "64KiB",
            "serve.listen",
            address);
    try (var replica = Replica.start(new Sums(), Settings.of(settings))) {
      replica.whenReady().get();
      try (Child client =
          Jvm.small(192)
              .add("-cp", classPath, source, address)
              .start(directory.resolve("output"))) {
        assertThat(client.awaitExit()).as(client::output).isZero();
        return client.output();
      }
    }
  }
}
