package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.multipaxos.system.processes.BankMachines.Machine;
import io.github.multipaxos.testkit.process.Child;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the procedures of the manual on real processes of the tutorial's bank. The commands and
 * settings come from the pages. The tests add what the pages say in prose, such as a restart.
 */
@Tag("full")
@Timeout(900)
@DisabledOnOs(OS.WINDOWS)
class DocumentedProceduresIT {

  private static final String TLS = "operate/tls.md";
  private static final String MEMBERS = "operate/members.md";
  private static final String BACKUP = "operate/backup.md";
  private static final String UPGRADING = "operate/upgrading.md";

  /** Keeps the servers on the loopback interface, and makes the machine's speed irrelevant. */
  private static final String LOCAL =
      """
      listen=127.0.0.1:0
      segment-bytes=1m
      tick=100ms
      heartbeat=500ms
      election-timeout=3s
      operation-timeout=1m
      handshake-timeout=1m
      silence-timeout=1m
      """;

  /** A client of the newest release. It prints the result or the error code of each request. */
  private static final String PROBE =
      """
      class Probe {
        public static void main(String[] args) throws Exception {
          var settings = io.github.multipaxos.text.Settings.read(java.nio.file.Path.of(args[0]), "");
          try (var bank = io.github.multipaxos.client.remote.RemoteClient
              .builder(new Bank().service()).settings(settings).start()) {
            for (String name : java.util.List.of(args).subList(1, args.length)) {
              var result = switch (name) {
                case "fee" -> bank.query(new Bank.Fee()).thenApply(it -> it.value());
                case "withdraw" -> bank.exec(new Bank.Withdraw("ann", 5));
                case "reserve" -> bank.exec(new Bank.Transfer("ann", "eve", 5, 10));
                case "overdraw" -> bank.exec(new Bank.Transfer("ann", "eve", 5, 1000));
                default -> bank.exec(new Bank.Transfer("ann", "eve", 5));
              };
              try {
                System.out.println(name + ": " + result.join() + ".");
              } catch (java.util.concurrent.CompletionException e) {
                var cause = e.getCause();
                System.out.println(name + ": " + cause.getClass().getMethod("code").invoke(cause)
                    + " " + cause.getMessage());
              }
            }
          }
        }
      }
      """;

  @TempDir private static Path releases;
  private static Path tutorial;

  @TempDir private Path directory;
  private BankMachines machines;
  private Machine a;
  private Machine b;
  private Machine c;
  private Machine d;
  private Machine e;
  private Machine teller;
  private Machine ca;

  @BeforeAll
  static void compile() throws IOException {
    tutorial = BankReleases.compile(releases.resolve("0"), 0);
  }

  @BeforeEach
  void writeTheSettingsOfTheTutorial() throws IOException {
    machines = new BankMachines(directory);
    List<String> files = Section.blocks("use/tutorial.md", "properties");
    a = machines.get("a").set(files.get(0)).set(LOCAL);
    b = machines.get("b").copySettingsOf(a).set("id=2");
    c = machines.get("c").copySettingsOf(a).set("id=3");
    d = machines.get("d");
    e = machines.get("e");
    ca = machines.get("ca");
    teller = machines.get("teller").set(files.get(1)).set("client.timeout=90s\nclient.ttl=5m");
  }

  @AfterEach
  void stopEverything() {
    machines.close();
  }

  @Test
  void securesARunningBankAndReplacesALostMachine() throws IOException {
    found();
    stop(a, b, c);
    turnTlsOn();
    requireBob(60);

    try (Section steps = new Section(TLS, "Reach the status port from another machine")) {
      Machine operator = machines.get("operator");
      ca.run(steps.next("sh"));
      operator.installCertificates();
      a.edit(steps.next("diff"));
      restart(a, tutorial);
      assertThat(operator.run(steps.next("sh"))).contains("node 1 of cluster bank is ready");
    }

    c.program().kill();
    try (Section steps = new Section(MEMBERS, "Replace a lost machine")) {
      ca.run(steps.next("sh"));
      d.installCertificates();
      start(d.copySettingsOf(a).edit(steps.next("diff")));
      steps.expect(a.run(steps.next("sh")));
      teller.edit(steps.next("diff"));
    }
    restart(d, tutorial);
    restart(a, tutorial);
    b.program().kill();
    requireBob(90);
  }

  @Test
  void foundsASecuredBankAndRestoresItsBackup() throws IOException {
    permitFounding();
    turnTlsOn();
    requireBob(30);
    try (Section steps = new Section(BACKUP, "Take a backup")) {
      steps.expect(a.run(steps.next("sh")));
      steps.expect(a.run(steps.next("sh")));
    }
    requireBob(60);

    for (String name : List.of("bank-2", "bank-3")) { // leftovers of the first restore must show
      stop(a, b, c);
      try (Section steps = new Section(BACKUP, "Restore")) {
        String hint = a.run(steps.next("sh").replace("bank-2", name));
        ca.run(steps.next("sh").replace("bank-2", name));
        installCertificates(a, b, c);
        String first = steps.next("properties").replace("bank-2", name);
        requireAgreement(hint, first);
        start(a.set(first));
        String further = steps.next("properties").replace("bank-2", name);
        b.remove("members").set(further);
        c.remove("members").set(further).set("id=3\njoin-as=c:7001");
        start(b, c);
        a.awaitReady();
        steps.expect(a.run(steps.next("sh")));
      }
      requireBob(60);
    }
    assertThat(a.run("paxos status")).contains("10001", "10002", "10003");
    restart(b, tutorial);
    a.program().kill();
    requireBob(90);
  }

  @Test
  void recoversFromTheOnlySurvivor() throws IOException {
    found();
    restart(a, tutorial); // so that it has certainly learnt the teller's commands
    b.program().kill();
    c.program().kill();
    stop(a);

    try (Section steps = new Section("operate/recover.md", "Recover listed servers")) {
      assertThat(a.run(steps.next("sh"))).contains("may be lost");
      String hint = a.run(steps.next("sh"));
      String first = steps.next("properties");
      requireAgreement(hint, first);
      start(a.set(first));
      d.copySettingsOf(a).edit(steps.next("diff"));
      start(d, e.copySettingsOf(d).set("id=5\njoin-as=e:7001"));
      a.awaitReady();
      a.run(steps.next("sh"));
    }

    assertThat(a.directory().resolve("bank/.retired")).isDirectory();
    a.program().kill();
    teller.set("servers=a:7101,d:7101,e:7101");
    requireBob(60);
  }

  @Test
  void movesAllMembersAtOnce() throws IOException {
    found();
    start(joining("d", 4), joining("e", 5), joining("f", 6));

    try (Section steps = new Section(MEMBERS, "Move to new machines")) {
      a.run(steps.next("sh"));
    }

    stop(a, b, c);
    teller.set("servers=d:7101,e:7101,f:7101");
    requireBob(60);
  }

  @Test
  void growsAndShrinks() throws IOException {
    found();
    String withAList = "-join-as=d:7001\n+join=true\n+members=1=a:7001,2=b:7001,4=d:7001\n";
    joining("d", 4);
    start(d.edit(withAList), joining("e", 5));

    try (Section steps = new Section(MEMBERS, "Add or remove members")) {
      assertThat(a.run(steps.next("sh"))).contains("3 (voter), 4 (voter), 5 (voter)");
      assertThat(a.run(steps.next("sh"))).contains("would survive 1 more");
      assertThat(a.run(steps.next("sh"))).contains("3 (voter)\n");
    }

    stop(c, d, e);
    requireBob(60);
  }

  @Test
  void addsALearner() throws IOException {
    found();
    start(joining("d", 4));

    try (Section steps = new Section(MEMBERS, "Learners")) {
      assertThat(a.run(steps.next("sh"))).contains("4 (learner)");
    }

    d.awaitReady();
  }

  @Test
  void addsAWitnessThatMakesAMajority() throws IOException {
    found();

    try (Section steps = new Section(MEMBERS, "Witnesses")) {
      Path witness = BankReleases.compile(releases.resolve("witness"), 0, steps.next("java"));
      d.set(steps.next("properties")).set(LOCAL).start(witness, "Witness");
      assertThat(a.run(steps.next("sh"))).contains("2 (voter), 4 (witness)");
    }

    stop(b, c);
    requireBob(60);
  }

  @Test
  void deploysEachChangeOfTheBankWhileTheOldTellerWorks() throws IOException {
    Path reserve = BankReleases.compile(releases.resolve("1"), 1);
    Path withdraw = BankReleases.compile(releases.resolve("2"), 2);
    Path fee = BankReleases.compile(releases.resolve("4"), 4, PROBE);
    String rejected = ": (UNREADABLE_COMMAND|INVALID) ";
    found();
    Section finalization = new Section(UPGRADING, "Choose when to finalize");
    String manual = finalization.next("properties");
    Stream.of(a, b, c).forEach(it -> it.set(manual));

    restart(c, reserve);
    try (Section steps = new Section(UPGRADING, "The procedure")) {
      steps.expect(c.run(steps.next("sh")));
    }
    restart(b, reserve);
    assertThat(teller.call(fee, "Probe", "reserve")).containsPattern("reserve" + rejected);
    requireBob(60);
    restart(a, reserve);
    restart(c, tutorial); // the way back is still open
    restart(c, reserve);
    assertThat(teller.call(fee, "Probe", "reserve", "overdraw"))
        .contains("reserve: 35.", "insufficient funds");

    restart(c, withdraw);
    restart(b, withdraw);
    assertThat(teller.call(fee, "Probe", "withdraw")).containsPattern("withdraw" + rejected);
    restart(a, withdraw);
    assertThat(teller.call(fee, "Probe", "withdraw")).contains("withdraw: 30.");
    requireNoWayBack(reserve);

    c.start(fee, "Server");
    c.awaitReady();
    restart(b, fee);
    restart(a, fee);
    assertThat(teller.call(fee, "Probe", "transfer", "fee"))
        .contains("transfer: 25.", "fee: INVALID");
    restart(c, withdraw); // the way back is still open
    restart(c, fee);
    a.run(finalization.next("sh"));
    finalization.close();
    assertThat(a.run("paxos status")).contains("and command version 2");
    assertThat(teller.call(fee, "Probe", "transfer", "fee")).contains("transfer: 19.", "fee: 1.");
    requireNoWayBack(withdraw);

    c.start(fee, "Server");
    c.awaitReady();
    stop(a);
    requireBob(90);
  }

  private void requireNoWayBack(Path release) throws IOException {
    stop(c);
    Child old = c.start(release, "Server");
    int code = old.awaitExit();
    assertThat(code).as(old.output()).isOne();
  }

  /** Leaves a running bank in which Bob has 30. */
  private void found() throws IOException {
    permitFounding();
    start(a, b, c);
    Stream.of(a, b, c).forEach(Machine::awaitReady);
    requireBob(30);
  }

  private void permitFounding() throws IOException {
    a.run("mkdir -p /var/lib/bank && touch /var/lib/bank/new-cluster");
  }

  private void turnTlsOn() throws IOException {
    assumeTrue(!ca.run("command -v openssl || true").isEmpty(), "openssl is installed");
    try (Section steps = new Section(TLS, "Certificates")) {
      ca.run(steps.next("sh"));
      Files.writeString(ca.directory().resolve("issue.sh"), steps.next("sh"));
      ca.run(steps.next("sh"));
    }
    installCertificates(a, b, c, teller);
    try (Section steps = new Section(TLS, "Turn TLS on")) {
      String diff = steps.next("diff");
      start(a.edit(diff), b.edit(diff), c.edit(diff));
      Stream.of(a, b, c).forEach(Machine::awaitReady);
      steps.expect(a.run(steps.next("sh")));
      teller.edit(steps.next("diff"));
    }
  }

  /** Gives a machine the settings of steps 1 to 4 of a replacement. */
  private Machine joining(String name, int id) throws IOException {
    String diff = Section.blocks(MEMBERS, "diff").get(0);
    Machine machine = machines.get(name).copySettingsOf(a);
    return machine.edit(diff.replace("id=4", "id=" + id).replace("=d:", "=" + name + ":"));
  }

  /** Checks that a command has printed the settings that the page gives, but for the addresses. */
  private void requireAgreement(String hint, String settings) {
    String local = settings.replace("a:7001", "HOST:PORT").replace("/var/lib", "" + a.directory());
    assertThat(hint.lines().map(String::strip)).containsAll(local.lines().toList());
  }

  /** Runs the tutorial's teller, which gives Bob 30 more. */
  private void requireBob(int balance) throws IOException {
    assertThat(teller.call(tutorial, "Teller").lines()).contains("bob has " + balance);
  }

  private static void installCertificates(Machine... all) throws IOException {
    for (Machine machine : all) {
      machine.installCertificates();
    }
  }

  private static void start(Machine... servers) throws IOException {
    for (Machine server : servers) {
      server.start(tutorial, "Server");
    }
  }

  private static void stop(Machine... servers) {
    Stream.of(servers).forEach(it -> it.program().terminate());
  }

  private static void restart(Machine server, Path release) throws IOException {
    stop(server);
    server.start(release, "Server");
    server.awaitReady();
  }
}
