package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.benchmarks.replicate.Baseline;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.testkit.process.FailedRunException;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.testkit.process.ReplicaProcess;
import io.github.multipaxos.testkit.process.Site;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Three members with default settings, and a remote client in a fourth process. */
final class PaxosSide implements Side {

  static final String NAME = "paxos";
  static final String BASELINE = "baseline";
  static final String HTTP = "HTTP";

  private static final int MEMBERS = 3;
  private static final int LEADER_POLLS = 600;

  /** The members remove a key within a second after its retention. */
  private static final Duration KEY_LIFE = BankProcess.RETENTION.plusSeconds(1);

  private final String name;
  private final List<Integer> windows;
  private final List<ReplicaProcess> processes = new ArrayList<>();
  private final String library;
  private boolean hasHttp;

  /** Starts the processes, on the jars of the baseline if there is one, and opens the accounts. */
  PaxosSide(Site parent, List<String> jvm, List<Integer> windows, Optional<Baseline> baseline)
      throws IOException, InterruptedException, FailedRunException {
    this.name = baseline.isPresent() ? BASELINE : NAME;
    this.windows = windows;
    Site site = parent.nested();
    String members = freeAddresses();
    String addresses = freeAddresses();
    Map<String, String> classPath =
        baseline.map(it -> Map.of("CLASSPATH", it.classPath())).orElse(Map.of());
    for (int id : List.of(1, 2, 3, ReplicaPlacement.CLIENT)) {
      if (id == ReplicaPlacement.CLIENT) {
        for (ReplicaProcess member : processes) {
          member.awaitReady();
        }
      }
      Jvm command = Jvm.with(jvm).main(BankProcess.class).environment(classPath);
      processes.add(
          site.start(name + "-" + id, command.add(site.directory(), id, members, addresses)));
    }
    library = leader().call(Line.of("open"), "opened").text("library");
    processes.get(MEMBERS).awaitReady();
  }

  /** Adds a process that calls the leader over HTTP, in place of the embedded caller. */
  void addHttp(Site site, List<String> jvm)
      throws IOException, InterruptedException, FailedRunException {
    long port = leader().call(Line.of("http"), "http").number("port");
    ReplicaProcess caller =
        site.start("http", Jvm.with(jvm).main(HttpCalls.class).add(site.directory(), port));
    caller.awaitReady();
    processes.add(caller);
    hasHttp = true;
  }

  private static String freeAddresses() {
    StringJoiner addresses = new StringJoiner(",");
    for (int id = 1; id <= MEMBERS; id++) {
      addresses.add(id + "=" + ReplicaPlacement.HOST + ":" + Loopback.freePort());
    }
    return addresses.toString();
  }

  private ReplicaProcess leader() throws InterruptedException, FailedRunException {
    for (int poll = 0; poll < LEADER_POLLS; poll++) {
      for (ReplicaProcess member : processes.subList(0, MEMBERS)) {
        if (member.call(Line.of("leader"), "leader").count("id") != 0) {
          return member;
        }
      }
      Thread.sleep(50);
    }
    throw new FailedRunException(name + " has no leader; run nothing else on this machine");
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String settings() {
    return "three members with default settings, from " + library;
  }

  @Override
  public List<ReplicaProcess> processes() {
    return processes;
  }

  @Override
  public List<Cell> cells(Operation operation) {
    return windows.stream()
        .flatMap(
            window ->
                Stream.of(
                    hasHttp
                        ? new Cell(operation, HTTP, false, window)
                        : new Cell(operation, name, true, window),
                    new Cell(operation, name, false, window)))
        .toList();
  }

  @Override
  public ReplicaProcess caller(Cell cell) throws InterruptedException, FailedRunException {
    if (cell.side().equals(HTTP)) {
      return processes.get(MEMBERS + 1);
    }
    return cell.isEmbedded() ? leader() : processes.get(MEMBERS);
  }

  @Override
  public Duration delay(Operation operation) {
    return operation == Operation.KEYED_TRANSFER ? KEY_LIFE : Duration.ZERO;
  }

  @Override
  public void awaitRest(Operation operation) throws InterruptedException {
    Thread.sleep(delay(operation).toMillis());
  }

  @Override
  public List<Sums> sums() throws InterruptedException, FailedRunException {
    List<Sums> sums = new ArrayList<>();
    for (ReplicaProcess member : processes.subList(0, MEMBERS)) {
      Line line = member.call(Line.of("sums"), "sums");
      sums.add(new Sums(line.number("accounts"), line.number("cents"), line.number("updates")));
    }
    return sums;
  }
}
