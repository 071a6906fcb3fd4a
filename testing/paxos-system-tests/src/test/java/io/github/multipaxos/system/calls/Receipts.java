package io.github.multipaxos.system.calls;

import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A service whose ids and amounts no double can hold. */
final class Receipts extends TableMachine<Receipts.State, Receipts.Request, Object> {

  record State(Table<Long, Receipt> lastByAccount) {}

  sealed interface Payment {}

  record Card(String number) implements Payment {}

  record Cash() implements Payment {}

  /** The ids follow that of the account. Older clients do not know the note. */
  record Receipt(Optional<String> note, BigInteger id, BigDecimal balance, Payment payment) {}

  sealed interface Request {}

  /** Takes only the id of the last receipt, so a top-up that runs twice is refused. */
  record TopUp(long account, BigInteger lastReceipt, BigDecimal credit, Payment payment)
      implements Request, Command<Receipts, Receipt> {
    @Override
    public Receipt applyTo(Receipts machine, Moment at) {
      Table<Long, Receipt> receipts = machine.state().lastByAccount();
      Receipt last =
          receipts.getOrDefault(
              account,
              new Receipt(Optional.empty(), BigInteger.valueOf(account), BigDecimal.ZERO, payment));
      if (!last.id().equals(lastReceipt)) {
        throw new RefusedException("the last receipt is " + last.id()).withCode("NOT_LAST");
      }
      Receipt next =
          new Receipt(
              Optional.of("thanks"),
              last.id().add(BigInteger.ONE),
              last.balance().add(credit),
              payment);
      receipts.put(account, next);
      return next;
    }
  }

  record LastReceipt(long account) implements Request, Query<State, Optional<Receipt>> {
    @Override
    public Optional<Receipt> readFrom(State state, Moment at) {
      return Optional.ofNullable(state.lastByAccount().get(account));
    }
  }

  /** Runs a member with settings of the form {@code key=value}. */
  public static void main(String[] words) throws Exception {
    Map<String, Object> settings = new HashMap<>();
    Stream.of(words).map(it -> it.split("=", 2)).forEach(it -> settings.put(it[0], it[1]));
    Replica.start(new Receipts(), Settings.of(settings)).awaitStop().ifPresent(System.out::println);
    System.exit(1);
  }
}
