package io.github.multipaxos.testkit.node;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Write-once registers in one process, on disks and a network in memory. */
final class RegisterCluster implements AutoCloseable {

  private static final AtomicInteger NAMES = new AtomicInteger();

  private final String name = "register" + NAMES.incrementAndGet();
  private final Runner runner = Form.THREADS.runner(); // a register repeats claims on a real timer
  private final Members members;
  private final List<RegisterSeat> testMembers = new ArrayList<>();

  /** Starts that many nodes, in which a silent leader is soon replaced. */
  RegisterCluster(int size) {
    members =
        Members.of(
            IntStream.rangeClosed(1, size)
                .mapToObj(id -> new Member(NodeId.of(id), "memory", id))
                .toList());
    members.ids().forEach(id -> testMembers.add(new RegisterSeat(id, this)));
    runner.await(
        "all nodes to be ready",
        () -> testMembers.stream().allMatch(it -> it.register().details().health().isReady()));
  }

  String name() {
    return name;
  }

  Members members() {
    return members;
  }

  MemoryNetwork network() {
    return runner.network();
  }

  Runner runner() {
    return runner;
  }

  List<RegisterSeat> testMembers() {
    return testMembers;
  }

  RegisterSeat testMember(NodeId id) {
    return testMembers.get(id.value() - 1);
  }

  List<RegisterSeat> others(RegisterSeat one) {
    return testMembers.stream().filter(testMember -> testMember != one).toList();
  }

  /** Waits until one of these leads, and returns it. */
  RegisterSeat awaitLeaderAmong(List<RegisterSeat> some) {
    runner.await("a leader among " + some.size(), () -> some.stream().anyMatch(it -> it.leads()));
    return some.stream()
        .filter(RegisterSeat::leads)
        .findFirst()
        .orElseGet(() -> awaitLeaderAmong(some));
  }

  /** Isolates that node from all others. */
  void isolate(NodeId id) {
    network().isolate(id, members.ids());
  }

  @Override
  public void close() {
    network().healAll();
    testMembers.forEach(RegisterSeat::close);
    runner.close();
  }
}
