import io.github.multipaxos.*;
import io.github.multipaxos.client.*;
import io.github.multipaxos.client.member.*;
import io.github.multipaxos.client.remote.*;
import io.github.multipaxos.client.tracing.PaxosTracing;
import io.github.multipaxos.coordination.*;
import io.github.multipaxos.replica.*;
import io.github.multipaxos.text.*;
import io.micrometer.observation.ObservationRegistry;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;

class Permissions implements Authorizer<Bank.Request> {
  public boolean mayExec(String principal, Bank.Request command) { return principal.equals("CN=teller"); }
  public boolean mayQuery(String principal, Bank.Request query) { return true; }
  public boolean mayWatch(String principal, String prefix) { return true; }
}

/** The snippets that continue the tutorial's bank, from the pages on clients, settings, embedding, errors, groups and traces. */
class Snippets {
  static void callRemotely() throws Exception {
    var settings = Settings.read(Path.of("teller.properties"), "");
    try (var bank = RemoteClient.builder(new Bank().service()).settings(settings).start()) {
      bank.call(new Bank.Deposit("ann", 50)).get();
      System.out.println("ann has " + bank.call(new Bank.Balance("ann")).get());
    }
  }

  static Replica<Bank.State, Bank.Request, Object> serveWithAnAuthorizer() throws Exception {
    var settings = Settings.read(Path.of("server.properties"), "");
    var bank = Replica.builder(new Bank()).settings(settings)
    .authorizer(new Permissions()).start();
    return bank;
  }

  static Replica<Bank.State, Bank.Request, Object> serveTwoGroups() throws Exception {
    var settings = Settings.read(Path.of("server.properties"), "");
    var savings = FurtherGroup.of("savings", (name, group) -> Replica.builder(new Bank()).node(group).start());
    var bank = Replica.builder(new Bank()).settings(settings).group(savings)
    .port(port -> port.add(savings.get().endpoint(), Authorizer.allowingAll())).start();
    return bank;
  }

  static Replica<Bank.State, Bank.Request, Object> startWithTheEnvironment() throws Exception {
    var file = Settings.read(Path.of("server.properties"), "");
    var settings = Settings.of(System.getenv(), "paxos").or(file);
    var bank = Replica.start(new Bank(), settings);
    return bank;
  }

  static Replica<Bank.State, Bank.Request, Object> startThreeGroups(Settings settings) throws Exception {
    var savings = FurtherGroup.of("savings", (name, group) -> Replica.builder(new Bank()).node(group).start());
    var locks = FurtherGroup.of("coordination", (name, group) -> Coordination.start(group));
    var bank = Replica.builder(new Bank()).settings(settings).group(savings).group(locks).start();
    return bank;
  }

  public static void main(String[] args) throws Exception {
    var settings = Settings.read(Path.of(args[0]), "");
    try (var bank = Replica.start(new Bank(), settings)) {
      Runtime.getRuntime().addShutdownHook(new Thread(bank::close));
      bank.whenReady().get();
      System.out.println("the bank is open");
      bank.awaitStop().ifPresent(failure -> { throw new IllegalStateException(failure); });
    }
  }

  static boolean isHealthy(Replica<Bank.State, Bank.Request, Object> bank) {
    NodeHealth health = bank.node().details().health();
    boolean live = health.isLive();
    boolean ready = health.isReady();
    List<String> problems = health.reasons(); // sentences for an operator
    return live && ready && problems != null;
  }

  static final BlockingQueue<String> RECEIPTS = new LinkedBlockingQueue<>();

  static void deposit(Replica<Bank.State, Bank.Request, Object> bank, Executor executor) {
    bank.propose(new Bank.Deposit("ann", 50))
        .thenAcceptAsync(balance -> sendReceipt("ann", (Long) balance), executor);
  }

  static void sendReceipt(String account, long balance) { RECEIPTS.add(account + " " + balance); }

  static String transfer(Replica<Bank.State, Bank.Request, Object> bank, Bank.Transfer transfer) {
    try {
      return "done, your balance is " + bank.propose(transfer).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RefusedException refused) return refused.getMessage();
      if (e.getCause() instanceof RejectedException) return "nothing was transferred, try again";
      return "the transfer may have happened, check your balance";
    }
  }

  static void trace(PaxosClient<?, ?, ?> client, ObservationRegistry registry) {
    PaxosTracing.bind(client, registry);
  }
}
