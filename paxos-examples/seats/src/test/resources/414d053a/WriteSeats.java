package io.github.multipaxos.seats;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import java.time.Instant;
import java.util.Map;

/**
 * Wrote the directory in data.zip, which never changes. It was compiled and run with the seats
 * example and the library of commit 414d053a.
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
      for (long seat : new long[] {1, 11}) { // the second round is only in the log
        client.exec(new Command.Hold(seat, "Ada", 600)).join();
        client.exec(new Command.Hold(seat, "Bob", 600)).join();
        client.exec(new Command.Book(seat, "Bob")).join();
        client.exec(new Command.Book(seat, "Ada")).join();
        client.exec(new Command.Hold(seat + 1, "Cy", 600)).join();
        client.exec(new Command.Hold(seat + 2, "Di", 1)).join();
        client.exec(new Command.Hold(41, "Eve", 5)).exceptionally(refused -> null).join();
        client.exec(new Command.Report(seat, 1)).join();
        client.exec(new Command.Report(0, 2)).join();
        if (seat == 1) {
          replica.node().snapshot().join();
        }
      }
      Thread.sleep(8000); // until Di's holds have expired, and the agreed hash is stored
    }
  }
}
