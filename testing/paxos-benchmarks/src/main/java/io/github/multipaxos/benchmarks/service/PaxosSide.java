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
import java.util.function.Predicate;

/**
 * Three members, and a remote client in a fourth process. The members have default settings, but
 * leases if a read needs them. Those change no other request, because only such a read asks for
 * one.
 */
final class PaxosSide implements Side {

  static final String NAME = "paxos";
  static final String BASELINE = "baseline";
  static final String HTTP = "HTTP";

  private static final String LEASE = "500ms";
  private static final String NO_LEASE = "0";
  private static final int MEMBERS = 3;
  private static final int LEADER_POLLS = 600;

  /** No turn waits for the removal of keys that are kept for longer. */
  private static final Duration SHORT_RETENTION = Duration.ofSeconds(10);

  private final String name;
  private final List<Cell> cells = new ArrayList<>();
  private final Predicate<Cell> isMeasured;
  private final String lease;
  private final Duration retention;
  private final List<ReplicaProcess> processes = new ArrayList<>();
  private final String library;

  /**
   * Starts the processes, on the jars of the baseline if there is one, and opens the accounts.
   *
   * @param loads the loads of the warm-up, which are the same for each build
   * @param isMeasured selects those that also take turns
   */
  PaxosSide(
      Site parent,
      List<String> jvm,
      List<Cell> loads,
      Duration retention,
      Predicate<Cell> isMeasured,
      Optional<Baseline> baseline)
      throws IOException, InterruptedException, FailedRunException {
    this.name = baseline.isPresent() ? BASELINE : NAME;
    this.isMeasured = isMeasured;
    this.retention = retention;
    loads.forEach(it -> cells.add(it.on(name)));
    lease =
        loads.stream().anyMatch(it -> it.operation() == Operation.LEASE_READ) ? LEASE : NO_LEASE;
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
          site.start(
              name + "-" + id,
              command.add(site.directory(), id, members, addresses, lease, retention)));
    }
    library = leader().call(Line.of("open"), "opened").text("library");
    processes.get(MEMBERS).awaitReady();
  }

  /** Adds a process that calls the leader over HTTP, with the loads of the remote client. */
  void addHttp(Site site, List<String> jvm)
      throws IOException, InterruptedException, FailedRunException {
    long port = leader().call(Line.of("http"), "http").number("port");
    ReplicaProcess caller =
        site.start("http", Jvm.with(jvm).main(HttpCalls.class).add(site.directory(), port));
    caller.awaitReady();
    processes.add(caller);
    cells.addAll(cells.stream().map(it -> it.on(HTTP)).toList());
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
    return "three members with default settings"
        + (lease.equals(NO_LEASE) ? "" : " and lease-duration=" + lease)
        + ", from "
        + library;
  }

  @Override
  public List<ReplicaProcess> processes() {
    return processes;
  }

  @Override
  public List<Cell> cells() {
    return cells.stream().filter(isMeasured).toList();
  }

  @Override
  public List<Cell> warmupCells() {
    return cells;
  }

  @Override
  public ReplicaProcess caller(Cell cell) throws InterruptedException, FailedRunException {
    if (cell.side().equals(HTTP)) {
      return processes.get(MEMBERS + 1);
    }
    return cell.isEmbedded() ? leader() : processes.get(MEMBERS);
  }

  /** The members begin to remove a key within a second after its retention. */
  @Override
  public Duration delay(Operation operation) {
    return operation == Operation.KEYED_TRANSFER && retention.compareTo(SHORT_RETENTION) <= 0
        ? retention.plusSeconds(1)
        : Duration.ZERO;
  }

  @Override
  public void awaitRest(Operation operation) throws InterruptedException {
    Duration delay = delay(operation);
    Thread.sleep(
        delay.isZero() ? delay : delay.plusSeconds(1)); // Idle members wait so much longer.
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
