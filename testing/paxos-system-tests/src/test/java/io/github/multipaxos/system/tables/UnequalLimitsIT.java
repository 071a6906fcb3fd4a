package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.Depot.outcome;
import static io.github.multipaxos.system.tables.DepotCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.system.tables.Depot.Op;
import io.github.multipaxos.system.tables.Depot.Request;
import io.github.multipaxos.system.tables.Depot.Result;
import io.github.multipaxos.table.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills members whose limits differ, and whose releases give a row different sizes (rule BD5). */
@Tag("full")
@SuppressWarnings("SameNameButDifferent") // two releases have the same records
class UnequalLimitsIT {

  @TempDir private Path directory;

  interface Parts<V> {
    Table<Long, V> rows();

    Table<Long, Long> outbox();

    Tokens keys();
  }

  /** Has the requests of a depot. {@code CANCEL} removes what is delivered. */
  abstract static class Release<S extends Parts<V>, V> extends TableMachine<S, Request, Result> {
    private final V row;

    Release(V row) {
      this.row = row;
      declareOutbox(Parts::outbox, Parts::keys);
    }

    @Override
    public String name() {
      return new Depot().name();
    }

    @Override
    public Result apply(Request request, Moment at) {
      switch (request.op()) {
        case CANCEL -> state().outbox().headMap(request.number(), true).clear();
        case CLEAR -> state().rows().clear();
        default -> {
          long key = state().keys().next(at);
          state().rows().put(key, row);
          state().outbox().put(key, key);
        }
      }
      return new Result(0);
    }

    @Override
    public Result query(Request request, Moment at) {
      return new Result(request.op() == Op.SIZE ? state().rows().size() : state().outbox().size());
    }

    void serve(String[] settings) throws Exception {
      var replica = Replica.start(this, Depot.settings(settings));
      if (Boolean.getBoolean("delivers")) {
        var _ = replica.deliver(Parts::outbox, Op.CANCEL::of, (batch, grant) -> {});
      }
      Depot.serve(replica);
    }
  }

  interface Before {
    record Row(String text, Optional<String> note) {}

    record State(Table<Long, Row> rows, Table<Long, Long> outbox, Tokens keys)
        implements Parts<Row> {}

    final class Machine extends Release<State, Row> {
      Machine() {
        super(new Row("x".repeat(20_000), Optional.of("x".repeat(20_000))));
      }

      public static void main(String[] settings) throws Exception {
        new Machine().serve(settings);
      }
    }
  }

  interface After {
    @RemovedComponents("note")
    record Row(String text) {}

    record State(Table<Long, Row> rows, Table<Long, Long> outbox, Tokens keys)
        implements Parts<Row> {}

    final class Machine extends Release<State, Row> {
      Machine() {
        super(new Row("x".repeat(20_000)));
      }

      public static void main(String[] settings) throws Exception {
        new Machine().serve(settings);
      }
    }
  }

  @Test
  void restartsReadsDeliversAndDeletesWhileOneMemberIsFull() throws IOException {
    try (var cluster = new DepotCluster(directory)) {
      cluster.members.forEach(it -> it.program = Before.Machine.class);
      cluster.member(1).settings.add("tables.max-bytes=30MiB");
      cluster.member(2).options.add("-Xmx256m"); // It has only the limit of its heap.
      cluster.member(3).settings.add("tables.max-bytes=1MiB");
      cluster.restart();
      cluster.exec(Op.ADD.of(1));
      await(() -> !cluster.member(1).status().contains("uses level 1 "));
      cluster.member(1).program = After.Machine.class;
      cluster.member(1).restart();
      cluster.member(1).post("/members", "priority 1 1");

      long rows = 1 + cluster.fill(1);
      assertThat(outcome(cluster.client().exec(Op.ADD.of(1)))).contains("member 3", "1 MiB");

      // The leader delivers only what a majority with the same form of rows has confirmed.
      cluster.member(2).program = After.Machine.class;
      cluster.member(3).settings.add("tables.max-bytes=512KiB"); // Delivering does not make room.
      cluster.members.forEach(it -> it.options.add("-Ddelivers=true"));
      cluster.restart();
      cluster.members.forEach(it -> it.awaitOutput("the tables of member 3 have reached"));
      await(() -> cluster.query(Op.COUNT) == 0);
      assertThat(cluster.fill(1)).isZero();
      assertThat(cluster.query(Op.SIZE)).isEqualTo(rows);

      cluster.exec(Op.CLEAR.of(0));
      await(() -> outcome(cluster.client().exec(Op.ADD.of(1))).equals("OK"));
      assertThat(cluster.query(Op.SIZE)).isOne();
      cluster.assertAllRun();
    }
  }
}
