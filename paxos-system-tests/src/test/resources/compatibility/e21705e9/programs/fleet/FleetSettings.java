import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.*;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;

/**
 * Founds a fleet of four hosts, of which each spells its settings in another way, and a fleet of
 * one. Argument: an empty directory.
 */
public class FleetSettings {
  private static final Duration LONG = Duration.ofMinutes(1);

  static class Total extends RecordMachine<Total.State, Total.Add, Long> {
    record State(long sum) {}
    record Add(long amount) {}

    Total() { super(new State(0)); }

    public Long apply(Add it, Moment at) {
      setState(new State(state().sum() + it.amount()));
      return state().sum();
    }
  }

  public static void main(String[] args) throws Exception {
    Path root = Path.of(args[0]);
    String address = Loopback.fleetAddress(4);
    String sizeFile = text(Files.writeString(root.resolve("size"), "4\n"));
    List<Settings> hosts = List.of(
        properties(root, """
            fleet.address=%s
            fleet.self=kv-0
            fleet.size-file=%s
            data=%s
            segment-bytes=1m
            max-reconnect=50ms
            """.formatted(address, sizeFile, volume(root, "0"))),
        properties(root, """
            fleet.address=%s
            fleet.self=1
            fleet.size=4
            data=%s
            segment-bytes=1m
            max-reconnect=50ms
            """.formatted(address, volume(root, "1"))),
        Settings.of(Map.of(
            "PAXOS_FLEET_ADDRESS", address,
            "PAXOS_FLEET_SELF", "kv-2",
            "PAXOS_FLEET_SIZE_FILE", sizeFile,
            "PAXOS_SEGMENT_BYTES", "1m",
            "PAXOS_DATA", volume(root, "2"),
            "PAXOS_HOME", "/opt/paxos",
            "HOSTNAME", "kv-2"), "paxos"),
        Settings.of(Map.of(
            "PAXOS_FLEET_ADDRESS", address,
            "PAXOS_FLEET_SELF", "3",
            "PAXOS_FLEET_SIZE", "4",
            "PAXOS_SEGMENT_BYTES", "1m",
            "PAXOS_DATA", volume(root, "3")), "PAXOS_"));
    run(hosts);

    run(List.of(properties(root, """
        fleet.address=%s
        fleet.self=kv-0
        fleet.sizeFile=%s
        bootstrap=true
        segment-bytes=1m
        data=%s
        """.formatted(
            Loopback.fleetAddress(1),
            text(Files.writeString(root.resolve("one"), "1")),
            volume(root, "alone")))));
  }

  private static void run(List<Settings> hosts) throws Exception {
    List<Replica<Total.State, Total.Add, Long>> replicas = new ArrayList<>();
    try {
      for (Settings settings : hosts) replicas.add(Replica.start(new Total(), settings));
      for (var replica : replicas) replica.whenReady().get();
      for (int i = 0; i < hosts.size(); i++) {
        var replica = replicas.get(i);
        Check.equal("the host", i + 1, replica.host().id());
        Check.equal("the size", OptionalInt.of(hosts.size()), replica.host().fleetSize());
        Check.equal("the sum", 5L * (i + 1), replica.propose(new Total.Add(5), LONG).get());
        Check.equal("the voters", hosts.size(), replica.node().status().members().membership().voters().size());
      }
    } finally {
      replicas.forEach(Replica::close);
    }
  }

  private static Settings properties(Path root, String text) throws IOException {
    return Settings.read(Files.writeString(Files.createTempFile(root, "host", ".properties"), text), "");
  }

  private static String volume(Path root, String name) throws IOException {
    Path data = Files.createDirectory(root.resolve(name));
    Files.createFile(data.resolve(".volume"));
    return text(data);
  }

  private static String text(Path path) {
    return path.toString().replace('\\', '/');
  }
}
