package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.benchmarks.child.ReplicaHost;
import io.github.multipaxos.benchmarks.system.Completions;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.Workload;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/** Runs the loads of a child process, and counts the outcomes of all its transfers. */
final class Loads implements Answers {

  private final ReplicaHost host;
  private final LongAdder acknowledged = new LongAdder();
  private final LongAdder unknown = new LongAdder();

  Loads(BooleanSupplier leads, BiFunction<Operation, Workload, Driver> drivers) {
    SortedMap<Integer, ReplicaAdapter> adapters = new TreeMap<>();
    for (Operation operation : Operation.values()) {
      adapters.put(
          operation.id(),
          new ReplicaAdapter() {
            @Override
            public boolean leads() {
              return leads.getAsBoolean();
            }

            @Override
            public Driver driver(Workload workload) {
              return drivers.apply(operation, operation.isRead() ? workload : counted(workload));
            }

            @Override
            public void close() {}
          });
    }
    host = new ReplicaHost(adapters);
  }

  private Workload counted(Workload workload) {
    Completions counter =
        new Completions() {
          @Override
          public void completed(long startNanos, int operations) {
            acknowledged.add(operations);
            workload.proposals().completed(startNanos, operations);
          }

          @Override
          public void failed(int operations, Throwable cause) {
            unknown.add(operations);
            workload.proposals().failed(operations, cause);
          }
        };
    return new Workload(workload.payloadBytes(), counter, workload.reads());
  }

  @Override
  public Line answer(Line request) {
    return request.verb().equals("count")
        ? Line.of("count").with("acknowledged", acknowledged.sum()).with("unknown", unknown.sum())
        : host.answer(request);
  }
}
