import io.github.multipaxos.Moment;
import io.github.multipaxos.replica.*;
import io.github.multipaxos.request.*;
import io.github.multipaxos.table.Table;
import java.nio.file.Path;

class Bank extends TableMachine<Bank.State, Bank.Request, Object> {
  record State(Table<String, Long> balances) {}
  sealed interface Request {}
  record Deposit(String account, long amount) implements Request, Command<Bank, Long> {
    public Long applyTo(Bank bank, Moment at) { // a transaction
      return bank.state().balances().merge(account, amount, Math::addExact);
    }
  }
  record Balance(String account) implements Request, Query<State, Long> {
    public Long readFrom(State state, Moment at) { // a linearizable read
      return state.balances().getOrDefault(account, 0L);
    }
  }

  public static void main(String[] args) throws Exception {
    var bank = Replica.start(new Bank(), Integer.parseInt(args[0]),
        "1=127.0.0.1:7011,2=127.0.0.1:7012,3=127.0.0.1:7013", Path.of("bank-" + args[0]));
    bank.whenReady().get();
    bank.client().call(new Deposit("ann", 5)).get(); // its retries apply once
    System.out.println("ann has " + bank.client().call(new Balance("ann")).get());
    bank.awaitStop().ifPresent(why -> { throw new Error(why); });
  }
}
