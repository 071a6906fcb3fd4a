package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A process with a member of the {@link ServiceBank}, or with its remote client. */
final class BankProcess {

  /** The default is short, so that a turn also pays for the removal of its keys. */
  static final Duration RETENTION = Duration.ofMillis(200);

  private static final int ROWS_PER_COMMAND = 1000;

  private BankProcess() {}

  /**
   * The arguments are the directory, the id of the member or 0 for the client, all members, their
   * addresses for clients, the duration of a lease, and the retention of a key.
   */
  public static void main(String[] args) {
    Path directory = Path.of(args[0]);
    int id = Integer.parseInt(args[1]);
    Duration retention = Duration.parse(args[5]);
    Answers.serve(
        directory,
        () ->
            id == ReplicaPlacement.CLIENT
                ? remoteClient(args[3], retention)
                : member(
                    directory.resolve("member-" + id), id, args[2], args[3], args[4], retention));
  }

  private static Answers remoteClient(String addresses, Duration retention) {
    String seeds = addresses.replaceAll("[0-9]+=", "");
    var client = RemoteClient.builder(new ServiceBank().service()).seeds(seeds).start();
    return new Loads(
        () -> false, (operation, workload) -> driver(client, operation, workload, retention));
  }

  private static Answers member(
      Path data, int id, String members, String addresses, String lease, Duration retention)
      throws IOException {
    Settings settings =
        Settings.of(
            Map.of("id", id, "members", members, "data", data.toString(), "lease-duration", lease));
    var replica = Replica.start(new ServiceBank(), settings);
    String own = addresses.split(",", -1)[id - 1];
    var _ =
        ClientServer.builder(replica.endpoint())
            .bind(ReplicaPlacement.HOST)
            .port(Integer.parseInt(own.substring(own.indexOf(':') + 1)))
            .clientAddresses(addresses)
            .start();
    replica.whenReady().join();
    Loads loads =
        new Loads(
            () -> replica.node().details().role() == Role.LEADER,
            (operation, workload) -> driver(replica.client(), operation, workload, retention));
    return request ->
        switch (request.verb()) {
          case "open" -> open(replica.client());
          case "http" -> Line.of("http").with("port", HttpCalls.serve(replica.endpoint()));
          case "sums" -> replica.read(BankProcess::sums).join();
          default -> loads.answer(request);
        };
  }

  /** Opens all accounts. The answer says from where this process has loaded the library. */
  private static Line open(PaxosClient<ServiceBank.Request, ?, ?> client) {
    for (int first = 0; first < ServiceBank.ACCOUNTS; first += ROWS_PER_COMMAND) {
      client
          .exec(new ServiceBank.Open(first, first + ROWS_PER_COMMAND), Duration.ofMinutes(1))
          .join();
    }
    return Line.of("opened")
        .with(
            "library", Replica.class.getProtectionDomain().getCodeSource().getLocation().getPath());
  }

  private static Line sums(ServiceBank.State state) {
    long cents = 0;
    long updates = 0;
    for (ServiceBank.Account account : state.accounts().values()) {
      cents += account.cents();
      updates += account.transfers();
    }
    return Line.of("sums")
        .with("accounts", state.accounts().size())
        .with("cents", cents)
        .with("updates", updates);
  }

  private static Driver driver(
      PaxosClient<?, ?, ?> client, Operation operation, Workload workload, Duration retention) {
    return Driver.ofWrites(
        workload,
        switch (operation) {
          case TRANSFER -> () -> client.call(ServiceBank.anyTransfer());
          case KEYED_TRANSFER ->
              () ->
                  client.call(
                      ServiceBank.anyTransfer(),
                      CallOptions.defaults().withKey(ServiceBank.anyKey(), retention));
          case READ ->
              () ->
                  client
                      .call(new ServiceBank.Find(ServiceBank.anyAccount()))
                      .thenApply(Optional::orElseThrow);
          case LEASE_READ ->
              () ->
                  client
                      .call(
                          new ServiceBank.Find(ServiceBank.anyAccount()),
                          CallOptions.defaults()
                              .withConsistency(Consistency.LEASE)
                              .withTimeout(client.options().timeout()))
                      .thenApply(it -> it.value().orElseThrow());
        });
  }
}
