package io.github.multipaxos.system.calls;

import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Wait;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three members that take calls, each in a process of its own. */
final class MemberProcesses implements AutoCloseable {
  private final String members = Loopback.members(3).toString();
  private final List<Integer> ports = Stream.generate(Loopback::freePort).limit(6).toList();
  private final List<Child> processes = new ArrayList<>();
  private final Class<?> main;
  private final Path directory;
  private final List<String> settings;

  /** Starts a class whose arguments are settings of the form {@code key=value}. */
  MemberProcesses(Class<?> main, Path directory, String... settings) throws IOException {
    this.main = main;
    this.directory = directory;
    this.settings = List.of(settings);
    for (int id = 1; id <= 3; id++) {
      processes.add(start(id));
    }
  }

  private Child start(int id) throws IOException {
    return Jvm.small(96)
        .main(main)
        .add("id=" + id, "members=" + members, "data=" + directory.resolve("data-" + id))
        .add("segment-bytes=1m", "serve.http.listen=127.0.0.1:" + port(id))
        .add("status.listen=127.0.0.1:" + port(3 + id))
        .addAll(settings)
        .start(Files.createTempFile(directory, "member-" + id, ".log"));
  }

  /** The ports for calls come first, and then the status ports. */
  int port(int id) {
    return ports.get(id - 1);
  }

  private String get(int id, String path) {
    try (Caller caller = new Caller(port(3 + id))) {
      return caller.ask("GET " + path).body();
    } catch (IOException e) {
      return "";
    }
  }

  void awaitAllReady() {
    Wait.await("all members are ready")
        .until(() -> Stream.of(1, 2, 3).allMatch(id -> get(id, "/ready").startsWith("ready")));
  }

  /** Kills the leader, and starts it again. */
  void restartLeader() throws IOException {
    int leader = Wait.await("a leader").until(this::leader, id -> id != 0);
    processes.get(leader - 1).kill();
    processes.set(leader - 1, start(leader));
  }

  private int leader() {
    return IntStream.of(1, 2, 3)
        .filter(id -> get(id, "/status").contains("'leader':" + id))
        .findFirst()
        .orElse(0);
  }

  @Override
  public void close() {
    processes.forEach(Child::close);
  }
}
