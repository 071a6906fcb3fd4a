package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.testkit.process.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.util.SafeEncoder;

/**
 * The hosts on which the commands of a page of the documentation run: each has a directory and two
 * ports of this machine, and runs at most one server.
 */
final class PageHosts implements AutoCloseable {

  private static final Pattern PEER_ADDRESS = Pattern.compile("(host-[a-z]):7001");

  private final Path directory;
  private final Map<String, Host> hosts = new LinkedHashMap<>();
  private final List<KvProcess> starting = new ArrayList<>();
  private int writes;

  /** A host, and the server that was started on it last. */
  private static final class Host {
    private final Path directory;
    private final List<Integer> ports = KvCluster.freePorts(2);
    private KvProcess server;
    private boolean isWitness;

    private Host(Path directory) {
      this.directory = directory;
    }
  }

  PageHosts(Path directory) {
    this.directory = directory;
  }

  private Host host(String name) {
    return hosts.computeIfAbsent(
        name,
        it -> {
          try {
            return new Host(Files.createDirectory(directory.resolve(it)));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** Executes the lines of a code block. Servers on consecutive lines start side by side. */
  void execute(List<String> lines) {
    for (String line : lines) {
      if (!line.contains("$ kv-server ")) {
        awaitServers();
      }
      execute(line);
    }
    awaitServers();
  }

  private void awaitServers() {
    starting.forEach(KvProcess::awaitReady);
    starting.clear();
  }

  /** Executes a command on a host, or what happens to a host. */
  private void execute(String line) {
    if (line.startsWith("# stop ")) {
      host(line.substring("# stop ".length())).server.terminate();
    } else if (line.matches("# host-. is lost")) {
      host(line.split(" ")[1]).server.kill();
    } else {
      String[] parts = line.split("\\$ ", 2);
      Host host = host(parts[0]);
      List<String> words = new ArrayList<>(Arrays.asList(local(parts[1], host).split(" ")));
      switch (words.remove(0)) {
        case "kv-server" -> start(host, words);
        case "redis-cli" -> change(host.server, words);
        case "paxos" -> operate(host, words);
        default -> throw new AssertionError("unknown command: " + line);
      }
    }
  }

  /** Runs the command for operators, which asks the server on the same host if there is one. */
  private void operate(Host host, List<String> words) {
    String endpoint = "";
    if (host.server.isUp()) {
      write(host.server);
      endpoint = host.server.statusPage().getAuthority();
    }
    PaxosTool.ask(endpoint, host.directory, words.toArray(String[]::new));
  }

  /** Replaces the addresses and directories of the page by those of the test. */
  private String local(String command, Host host) {
    return PEER_ADDRESS
        .matcher(command)
        .replaceAll((MatchResult it) -> "127.0.0.1:" + host(it.group(1)).ports.get(0))
        .replace("--status-port 8081", "--status-port 0")
        .replace("/data/", host.directory + "/");
  }

  private void start(Host host, List<String> options) {
    int id = Integer.parseInt(take("--id", options));
    String members =
        options.contains("--members") ? take("--members", options) : take("--join-as", options);
    Path data = Path.of(take("--data", options));
    host.isWitness = options.contains("--witness");
    host.server = new KvProcess(id, host.ports.get(1), members, data, options);
    host.server.start();
    starting.add(host.server);
  }

  private static String take(String option, List<String> options) {
    int at = options.indexOf(option);
    options.remove(at);
    return options.remove(at);
  }

  /** Changes the members, and waits until the change is complete. */
  private void change(KvProcess at, List<String> words) {
    ProtocolCommand command = () -> words.get(0).getBytes(StandardCharsets.US_ASCII);
    String[] edits = words.subList(1, words.size()).toArray(String[]::new);
    write(at);
    try (Jedis jedis = JedisConnections.open(at)) {
      Object reply = jedis.sendCommand(command, edits);
      assertThat(SafeEncoder.encode((byte[]) reply)).matches("OK|WAITING.*");
      ProtocolCommand members = () -> "MEMBERS".getBytes(StandardCharsets.US_ASCII);
      Wait.await("the change " + words)
          .until(
              () ->
                  !SafeEncoder.encode((byte[]) jedis.sendCommand(members))
                      .contains("kind=joining"));
    }
  }

  private void write(KvProcess at) {
    String reply =
        JedisConnections.retrying(at, jedis -> jedis.set("write-" + writes, "" + writes));
    assertThat(reply).isEqualTo("OK");
    writes++;
  }

  /** Returns the names of the hosts whose servers run, by the ids of those servers. */
  SortedMap<Integer, String> running() {
    SortedMap<Integer, String> running = new TreeMap<>();
    hosts.forEach(
        (name, host) -> {
          if (host.server != null && host.server.isUp()) {
            running.put(host.server.id(), name);
          }
        });
    return running;
  }

  /**
   * Checks that all running nodes are voters, accept writes, and have every earlier write. A
   * witness only votes.
   */
  void requireEverything() {
    List<KvProcess> running =
        hosts.values().stream()
            .filter(host -> !host.isWitness)
            .map(host -> host.server)
            .filter(server -> server != null && server.isUp())
            .toList();
    running.forEach(this::write);
    for (KvProcess server : running) {
      assertThat(KvCluster.info(server)).containsEntry("membership", "voter");
      Wait.await("every write on node " + server.id())
          .untilAsserted(() -> assertThat(keysOn(server)).isEqualTo((long) writes));
    }
  }

  /** Returns the number of keys that this replica has, without asking the others. */
  private static Object keysOn(KvProcess server) {
    ProtocolCommand read = () -> "READ".getBytes(StandardCharsets.US_ASCII);
    try (Jedis jedis = JedisConnections.open(server)) {
      return jedis.sendCommand(read, "LOCAL", "DBSIZE");
    }
  }

  @Override
  public void close() {
    for (Host host : hosts.values()) {
      if (host.server != null && host.server.isUp()) {
        host.server.kill();
      }
    }
  }
}
