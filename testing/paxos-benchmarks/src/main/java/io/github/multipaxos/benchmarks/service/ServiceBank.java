package io.github.multipaxos.benchmarks.service;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.table.index.Index;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** A service as the manual teaches it, with record rows, an index and typed requests. */
final class ServiceBank extends TableMachine<ServiceBank.State, ServiceBank.Request, Object> {

  static final int ACCOUNTS = 100_000;
  static final int OWNERS = ACCOUNTS / 4;
  static final long OPENING_CENTS = 1_000_000_000;

  /** A prime, which scatters the accounts of one owner over the table. */
  static final int OWNER_STEP = 7919;

  private static final Index<Account, String> OWNER =
      Index.of("owner", String.class, Account::owner);

  record Account(String owner, long cents, long transfers) {}

  record State(Table<Long, Account> accounts) {}

  record Receipt(long fromCents, long toCents) {}

  sealed interface Request {}

  ServiceBank() {
    declareIndex(State::accounts, OWNER);
  }

  static long anyAccount() {
    return ThreadLocalRandom.current().nextInt(ACCOUNTS);
  }

  static Transfer anyTransfer() {
    return anyTransfer(ACCOUNTS);
  }

  static Transfer anyTransfer(int accounts) {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    long from = random.nextInt(accounts);
    return new Transfer(from, (from + random.nextInt(1, accounts)) % accounts, 125);
  }

  static String anyKey() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    return "ann:" + new UUID(random.nextLong(), random.nextLong());
  }

  /** Opens the accounts from {@code first} up to {@code end}, which is excluded. */
  record Open(long first, long end) implements Request, Command<ServiceBank, Long> {
    @Override
    public Long applyTo(ServiceBank bank, Moment at) {
      for (long id = first; id < end; id++) {
        String owner = "owner-" + id * OWNER_STEP % OWNERS;
        bank.state().accounts().put(id, new Account(owner, OPENING_CENTS, 0));
      }
      return end;
    }
  }

  record Transfer(long from, long to, long cents)
      implements Request, Command<ServiceBank, Receipt> {
    @Override
    public Receipt applyTo(ServiceBank bank, Moment at) {
      Table<Long, Account> accounts = bank.state().accounts();
      Account payer = accounts.get(from);
      Account payee = accounts.get(to);
      if (payer == null || payee == null || from == to || payer.cents() < cents) {
        throw new RefusedException("a transfer needs two accounts, and enough money in the first");
      }
      accounts.put(from, new Account(payer.owner(), payer.cents() - cents, payer.transfers() + 1));
      accounts.put(to, new Account(payee.owner(), payee.cents() + cents, payee.transfers() + 1));
      return new Receipt(payer.cents() - cents, payee.cents() + cents);
    }
  }

  record Find(long id) implements Request, Query<State, Optional<Account>> {
    @Override
    public Optional<Account> readFrom(State state, Moment at) {
      return Optional.ofNullable(state.accounts().get(id));
    }
  }
}
