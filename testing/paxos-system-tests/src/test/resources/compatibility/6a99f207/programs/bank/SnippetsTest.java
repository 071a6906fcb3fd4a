import static org.junit.jupiter.api.Assertions.*;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.replica.*;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.micrometer.observation.ObservationRegistry;
import io.netty.pkitesting.*;
import java.nio.file.*;
import java.util.*;
import org.junit.jupiter.api.Test;

/** Runs the snippets with the settings of their pages, on the loopback interface. */
class SnippetsTest {
  private final String clients = "127.0.0.1:" + Loopback.freePort();

  private String page(String name) throws Exception {
    return Files.readString(Path.of("settings", name + ".properties"))
        .replace("/clients.", name.endsWith("server") ? "/serve." : "/teller.") // Each machine has its own.
        .replace("/etc/bank/", "")
        .replace("/disk2/", "")
        .replace("0.0.0.0:7101", clients)
        .replace("a:7101,b:7101,c:7101", clients);
  }

  private static Settings saveServer(String text) throws Exception {
    text += "id=1\nmembers=" + Loopback.members(1) + "\ndata=" + UUID.randomUUID() + "\noperation-timeout=90s\n";
    return Settings.read(Files.writeString(Path.of("server.properties"), text), "");
  }

  private static void call(String settings) throws Exception {
    Files.writeString(Path.of("teller.properties"), settings + "client.timeout=90s\nclient.ttl=5m\n");
    Snippets.callRemotely();
  }

  private static void writeSecrets() throws Exception {
    var authority = new CertificateBuilder().subject("CN=ca").setIsCertificateAuthority(true).buildSelfSigned();
    Files.writeString(Path.of("clients-ca.crt"), authority.getCertificatePEM());
    Files.writeString(Path.of("password"), "open sesame\n");
    for (String name : List.of("serve", "teller", "auditor")) {
      var issued = new CertificateBuilder().subject("CN=" + name).addSanIpAddress("127.0.0.1").buildIssuedBy(authority);
      Files.writeString(Path.of(name + ".crt"), issued.getCertificatePEM());
      Files.writeString(Path.of(name + ".key"), issued.getPrivateKeyPEM());
    }
  }

  @Test
  void servesAGroupOnATrustedNetwork() throws Exception {
    saveServer(page("clients-trusted-server"));
    try (var bank = Snippets.serveTwoGroups()) {
      call(page("clients-trusted-teller") + "client.group=savings\n");
      assertEquals(0, bank.client().call(new Bank.Balance("ann")).join());
    }
  }

  @Test
  void servesWithAPassword() throws Exception {
    writeSecrets();
    saveServer(page("clients-password-server"));
    try (var bank = Snippets.startWithTheEnvironment()) {
      call(page("clients-password-teller"));
      assertEquals(50, bank.client().call(new Bank.Balance("ann")).join());
    }
  }

  @Test
  void letsOnlyTheTellerSendCommands() throws Exception {
    writeSecrets();
    saveServer(page("clients-certificates-server"));
    try (var bank = Snippets.serveWithAnAuthorizer()) {
      String teller = page("clients-certificates-teller");
      call(teller);
      var failure = assertThrows(Exception.class, () -> call(teller.replace("teller.", "auditor.")));
      assertEquals("DENIED", ((RefusedException) failure.getCause()).code());
    }
  }

  @Test
  void embedsThreeGroups() throws Exception {
    try (var bank = Snippets.startThreeGroups(saveServer(page("groups") + page("erase") + page("upgrading")))) {
      bank.whenReady().get();
      Snippets.trace(bank.client(), ObservationRegistry.create());
      Snippets.deposit(bank, Runnable::run);
      assertEquals("ann 50", Snippets.RECEIPTS.take());
      assertEquals("done, your balance is 20", Snippets.transfer(bank, new Bank.Transfer("ann", "bob", 30)));
      assertEquals("insufficient funds", Snippets.transfer(bank, new Bank.Transfer("ann", "bob", 30)));
      while (!Snippets.isHealthy(bank)) Thread.onSpinWait();
    }
  }

  @Test
  void runsAFleet() throws Exception {
    Files.writeString(Path.of("size"), "3\n");
    String address = Loopback.fleetAddress(3);
    var hosts = new ArrayList<Replica<Bank.State, Bank.Request, Object>>();
    for (int i = 0; i < 3; i++) {
      Files.createFile(Files.createDirectory(Path.of("fleet-" + i)).resolve(".volume"));
      String text = page("deploying").replace("bank-{}:7001", address).replace("bank-0", "bank-" + i)
          .replace("/var/lib/bank", "fleet-" + i).replace(clients, "127.0.0.1:0").replace(":8081", ":0");
      hosts.add(Replica.start(new Bank(), Settings.read(Files.writeString(Path.of("fleet.properties"), text), "")));
    }
    for (var host : hosts) host.whenReady().get();
    assertEquals(5, hosts.get(2).client().call(new Bank.Deposit("ann", 5)).join());
    hosts.forEach(Replica::close);
  }

  @Test
  void replaysTheDirectoryOfATrainingRun() throws Exception {
    Training.main(new String[] {"copy/bank"});
    new ReleaseTest().continuesFromProduction();
    new HistoryTest().showsEachChangeOfTheAccount();
  }
}
