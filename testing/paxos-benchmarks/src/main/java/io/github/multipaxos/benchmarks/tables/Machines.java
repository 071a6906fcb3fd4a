package io.github.multipaxos.benchmarks.tables;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.testkit.process.Line;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** The state machines that are measured in a cluster. All take the same commands. */
final class Machines {

  /** Adds an amount to the accounts from {@code first} on. The note brings it to 128 bytes. */
  record Add(int first, int count, long amount, String note) {}

  private Machines() {}

  /** Returns a key whose place in the order is unrelated to its number. */
  private static String key(int number) {
    return HexFormat.of().toHexDigits(number * 0x9E3779B97F4A7C15L);
  }

  private static long add(Map<String, Long> balances, Add add) {
    if (add.amount() < 0) {
      throw new IllegalArgumentException("a negative amount");
    }
    long last = 0;
    for (int i = 0; i < add.count(); i++) {
      last = balances.merge(key(add.first() + i), add.amount(), Math::addExact);
    }
    return last;
  }

  /** Accounts in a map. */
  static final class InMap extends RecordMachine<InMap.State, Add, Long> {
    record State(Map<String, Long> balances) {}

    InMap() {
      super(new InMap.State(new LinkedHashMap<>()));
    }

    @Override
    public Long apply(Add add, Moment at) {
      return add(state().balances(), add);
    }
  }

  /** Accounts in a table. */
  static final class InTable extends TableMachine<InTable.State, Add, Long> {
    record State(Table<String, Long> balances) {}

    @Override
    public Long apply(Add add, Moment at) {
      return add(state().balances(), add);
    }
  }

  /** Rows of about 1 KiB that cannot be compressed. Each counts its updates. */
  static final class Blobs extends TableMachine<Blobs.State, Add, Long> {
    @SuppressWarnings("ArrayRecordComponent") // Rows are never compared with equals.
    record Blob(long updates, byte[] noise) {}

    record State(Table<Long, Blob> blobs) {}

    private final Runnable onApply;

    Blobs(Runnable onApply) {
      this.onApply = onApply;
    }

    private static byte[] noise(long id) {
      byte[] noise = new byte[1000];
      new SplittableRandom(id).nextBytes(noise);
      return noise;
    }

    @Override
    public Long apply(Add add, Moment at) {
      onApply.run();
      for (long id = add.first(); id < (long) add.first() + add.count(); id++) {
        Blob old = state().blobs().get(id);
        state()
            .blobs()
            .put(
                id,
                old == null ? new Blob(0, noise(id)) : new Blob(old.updates() + 1, old.noise()));
      }
      return add.amount();
    }

    /** Reads every row. */
    static Line audit(Table<Long, Blob> blobs) {
      long intact = 0;
      long updates = 0;
      long hash = 0;
      for (Map.Entry<Long, Blob> row : blobs.entrySet()) {
        Blob blob = row.getValue();
        intact += Arrays.equals(blob.noise(), noise(row.getKey())) ? 1 : 0;
        updates += blob.updates();
        hash = 31 * hash + blob.updates();
      }
      return Line.of("figures").with("intact", intact).with("updates", updates).with("hash", hash);
    }
  }

  /** Jobs with a timer each. A command replaces jobs, and moves their timers a day ahead. */
  static final class Jobs extends TableMachine<Jobs.State, Add, Long> {
    record Job(String queue, long priority, long changedMillis) {}

    record State(Table<Long, Job> jobs, Deadlines<Long> timeouts) {}

    private final Runnable onApply;

    Jobs(Runnable onApply) {
      this.onApply = onApply;
      onDue(Jobs.State::timeouts, (id, at) -> state().jobs().remove(id));
    }

    @Override
    public Long apply(Add add, Moment at) {
      onApply.run();
      for (long id = add.first(); id < (long) add.first() + add.count(); id++) {
        state().jobs().put(id, new Job("default", add.amount(), at.timeMillis()));
        state().timeouts().schedule(id, at.timeMillis() + TimeUnit.DAYS.toMillis(1));
      }
      return add.amount();
    }
  }
}
