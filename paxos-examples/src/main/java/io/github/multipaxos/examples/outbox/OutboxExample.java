package io.github.multipaxos.examples.outbox;

import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.examples.outbox.Jobs.Job;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Runs a member of the queue of {@link Jobs}, or a client of it. */
@Command(
    name = "outbox-example",
    description = "A job queue whose finished jobs go into a PostgreSQL table, each once.",
    mixinStandardHelpOptions = true,
    version = "an example of Multi-Paxos",
    scope = ScopeType.INHERIT)
public final class OutboxExample {

  private static final long LEASE_MILLIS = 60_000;

  private OutboxExample() {}

  /** Runs a subcommand, and exits with 1 if it fails. */
  public static void main(String[] args) {
    System.exit(
        new CommandLine(new OutboxExample())
            .setExecutionExceptionHandler(
                (failure, line, parsed) -> {
                  line.getErr()
                      .println(
                          failure instanceof CompletionException ? failure.getCause() : failure);
                  return 1;
                })
            .execute(args));
  }

  @Command(description = "Runs one member until it is stopped.")
  int member(
      @Option(names = "--id", required = true, paramLabel = "ID", description = "This member's id.")
          int id,
      @Option(
              names = "--members",
              required = true,
              paramLabel = "LIST",
              description = "All members, as 1=host:port,2=host:port.")
          String members,
      @Option(
              names = "--data",
              required = true,
              paramLabel = "DIR",
              description = "This member's directory.")
          Path data,
      @Option(
              names = "--port",
              required = true,
              paramLabel = "PORT",
              description = "The loopback port for clients.")
          int port,
      @Option(
              names = "--database",
              required = true,
              paramLabel = "URL",
              description = "The JDBC URL of PostgreSQL, whose driver must be on the class path.")
          String url)
      throws IOException, InterruptedException {
    try {
      DriverManager.getDriver(url);
    } catch (SQLException e) {
      throw new IllegalArgumentException(
          "--database needs a jdbc:postgresql: URL, and PostgreSQL's driver on the class path", e);
    }
    Settings settings =
        Settings.of(
            Map.of(
                "id",
                "" + id,
                "members",
                members,
                "data",
                data.toString(),
                "serve.listen",
                "127.0.0.1:" + port));
    Receiver receiver = new Receiver(url);
    try (var replica = Replica.start(new Jobs(), settings)) {
      // Both tasks end with the replica.
      var unusedDelivery =
          replica.deliver(Jobs.State::outbox, (batch, grant) -> receiver.store(batch));
      var unusedNotice =
          replica
              .node()
              .whileLeading(grant -> System.out.println("leading from slot " + grant.token()));
      Optional<String> failure = replica.awaitStop();
      failure.ifPresent(System.err::println);
      return failure.isPresent() ? 1 : 0;
    }
  }

  @Command(description = "Adds a job for each title.")
  void submit(
      @Option(
              names = "--servers",
              required = true,
              paramLabel = "LIST",
              description = "Ports for clients, as host:port,host:port.")
          String servers,
      @Parameters(arity = "1..*", paramLabel = "TITLE", description = "What is to be done.")
          List<String> titles) {
    try (var client = RemoteClient.builder(new Jobs().service()).seeds(servers).start()) {
      for (String title : titles) {
        System.out.println("submitted " + client.exec(new Jobs.Submit(title)).join().orElseThrow());
      }
    }
  }

  @Command(description = "Takes and finishes jobs until none is waiting.")
  void work(
      @Option(
              names = "--servers",
              required = true,
              paramLabel = "LIST",
              description = "Ports for clients, as host:port,host:port.")
          String servers) {
    try (var client = RemoteClient.builder(new Jobs().service()).seeds(servers).start()) {
      var take = new Jobs.Take(LEASE_MILLIS);
      for (Optional<Job> job = client.exec(take).join();
          job.isPresent();
          job = client.exec(take).join()) {
        System.out.println(
            "finished " + client.exec(new Jobs.Finish(job.get().id())).join().orElseThrow());
      }
    }
  }
}
