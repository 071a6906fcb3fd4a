package io.github.multipaxos.seats;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;

/**
 * Wrote seats.backup and the directory in data.zip, which never change. It was compiled with the
 * seats example of commit e21705e9, and ran with that commit's kv-server.jar.
 */
final class WriteSeats {

  public static void main(String[] args) throws Exception {
    Instant now = Instant.parse("2020-01-01T00:00:00Z");
    var settings = Settings.of(Map.of(
        "id", 1, "members", "1=127.0.0.1:" + args[0], "data", "data", "segment-bytes", "64KiB"));
    try (var host = PaxosHost.builder().cluster("seats").settings(settings).start();
        var replica = Replica.start(new Seats(), host.main().andThen(it -> it.wallClock(() -> now)))) {
      replica.whenReady().join();
      var client = replica.client();
      client.exec(new Command.Hold(1, "Ada", 300)).join();
      client.exec(new Command.Hold(2, "Bob", 10)).join();
      client.exec(new Command.Book(2, "Bob")).join();
      client.exec(new Command.Hold(3, "Cy", 600)).join();
      client.exec(new Command.Report(7, 1)).join();
      replica.node().backup(Path.of("seats.backup")).join();
      replica.node().snapshot().join();
      client.exec(new Command.Report(9, 2)).join(); // only in the log
    }
  }
}
