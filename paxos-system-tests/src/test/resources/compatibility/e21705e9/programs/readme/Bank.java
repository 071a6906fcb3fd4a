import io.github.multipaxos.Moment;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.*;
import java.nio.file.Path;
import java.util.Map;

class Bank extends RecordMachine<Bank.State, Bank.Deposit, Long> {
  record State(Map<String, Long> balances) {}
  record Deposit(String account, long amount) {}
  Bank() { super(new State(Map.of())); }

  public Long apply(Deposit it, Moment at) { // on every replica, in the same order
    if (it.amount() <= 0) throw new RefusedException("the amount must be positive");
    return state().balances().merge(it.account(), it.amount(), Long::sum);
  }

  public static void main(String[] args) throws Exception {
    int id = Integer.parseInt(args[0]);
    String members = args[1];
    var bank = Replica.start(new Bank(), id, members, Path.of(args[2], "bank-" + id));
    QuickStart.STARTED.add(bank);
    bank.whenReady().get(); // the first time, this waits for all three
    QuickStart.PRINTED.add("deposited 5, now " + bank.propose(new Deposit("ann", 5)).get());
    QuickStart.PRINTED.add("balances: " + bank.read(State::balances).get());
    bank.awaitStop(); // serves the others until Ctrl-C
  }
}
