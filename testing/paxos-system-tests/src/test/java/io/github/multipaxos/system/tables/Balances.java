package io.github.multipaxos.system.tables;

import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Cell;
import io.github.multipaxos.table.Table;
import java.util.Map;

/**
 * Two releases of a service that moves its balances from euros to cents. A row that the migration
 * misses or repeats is wrong by a factor of 100.
 */
abstract class Balances extends TableMachine<Balances.State, Balances.Request, Object> {

  /** The migration fails for the accounts from {@code limit} on, so it cannot outrun a test. */
  record State(Table<Integer, Long> balances, Cell<Integer> limit) {}

  sealed interface Request {}

  /** Adds a euro to every second account of a range, and returns the last balance in cents. */
  record Deposit(int from, int to) implements Request, Command<Balances, Long> {
    @Override
    public Long applyTo(Balances machine, Moment at) {
      Table<Integer, Long> balances = machine.state().balances();
      long cents = 0;
      for (int account = from; account < to; account += 2) {
        cents =
            machine.hasCents(account)
                ? balances.merge(account, 100L, Long::sum)
                : 100 * balances.merge(account, 1L, Long::sum);
      }
      return cents;
    }
  }

  record SetLimit(int account) implements Request, Command<Balances, Integer> {
    @Override
    public Integer applyTo(Balances machine, Moment at) {
      machine.state().limit().set(account);
      return account;
    }
  }

  record HasMigrated(int account) implements Request, Query<State, Boolean> {
    @Override
    public Boolean readFrom(State state, Moment at) {
      return state.balances().hasMigrated(2, account);
    }
  }

  /** Returns a hash of all rows as they are stored. */
  record Audit() implements Request, Query<State, Long> {
    static long mix(long hash, int account, long balance) {
      return (hash * 1_000_003 + account) * 1_000_003 + balance;
    }

    @Override
    public Long readFrom(State state, Moment at) {
      long hash = 0;
      for (Map.Entry<Integer, Long> row : state.balances().entrySet()) {
        hash = mix(hash, row.getKey(), row.getValue());
      }
      return hash;
    }
  }

  static final class Migrating extends Balances {
    Migrating() {
      declareMigration(
          2,
          State::balances,
          (account, euros, at) -> {
            state().balances().put(account, 100 * euros);
            if (account >= state().limit().get().orElse(0)) {
              throw new IllegalStateException("the account is beyond the limit");
            }
          });
    }

    /** The cluster begins with euros, as if an earlier release had founded it. */
    @Override
    public int foundingCommandVersion() {
      return 1;
    }

    @Override
    boolean hasCents(int account) {
      return state().balances().hasMigrated(2, account);
    }

    public static void main(String[] settings) throws Exception {
      Depot.serve(Replica.start(new Migrating(), Depot.settings(settings)));
    }
  }

  static final class InCents extends Balances {
    @Override
    public int oldestCommandVersion() {
      return 2;
    }

    @Override
    boolean hasCents(int account) {
      return true;
    }

    public static void main(String[] settings) throws Exception {
      Depot.serve(Replica.start(new InCents(), Depot.settings(settings)));
    }
  }

  abstract boolean hasCents(int account);

  @Override
  protected State state() {
    return super.state();
  }
}
