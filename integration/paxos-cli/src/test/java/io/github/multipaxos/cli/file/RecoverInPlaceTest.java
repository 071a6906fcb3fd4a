package io.github.multipaxos.cli.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.files.FileTrees;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.file.DirectoryLock;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.fixture.TestRecords;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.log.tool.LogExchange;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.log.tool.SurvivingHistory;
import io.github.multipaxos.log.tool.Survivor;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Node 1 and host 1 are each the only one left of three. The test kit has the test that interrupts
 * the command at every file operation.
 */
class RecoverInPlaceTest {

  private static final String WRITE = " --cluster new --accept-data-loss";
  private static final String ALL = "recover /host --in-place --all --host 1";

  @TempDir private Path directory;
  private StringWriter output = new StringWriter();
  private int voters = 3;

  @BeforeEach
  void writeSurvivors() throws IOException {
    replica("lone", "shop", 1);
    replica("host", "shop", 1);
    replica("host/groups/orders", "shop.orders", 1);
    Files.createDirectory(path("host/host"));
    for (String name : List.of("lock", "main.group", "orders.group")) {
      Files.createFile(path("host/host/" + name));
    }
  }

  private Path path(String name) {
    return directory.resolve(name);
  }

  private FileLog open(String name, String cluster, int node) throws IOException {
    FileLog log = FileLog.in(path(name), CheckedLog.SMALL);
    Set<NodeId> ids = Set.copyOf(IntStream.rangeClosed(1, voters).mapToObj(NodeId::of).toList());
    log.open(new ClusterId(cluster), NodeId.of(node), ids, record -> {}, (why, cause) -> {});
    return log;
  }

  private void replica(String name, String cluster, int node) throws IOException {
    try (FileLog log = open(name, cluster, node)) {
      log.append(List.of(TestRecords.learnt(1, cluster), new LogRecord.ChosenThrough(1)), () -> {});
    }
  }

  /** Runs a command, in which a word that begins with a slash is a path in the test's directory. */
  private int run(String line) {
    output = new StringWriter();
    CommandLine command =
        FileCommands.addTo(new CommandLine(CommandSpec.create().name("paxos")), String::valueOf)
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true));
    return FileCommands.execute(
        command,
        Stream.of(line.split(" ", -1))
            .map(it -> it.startsWith("/") ? path(it.substring(1)).toString() : it)
            .toArray(String[]::new));
  }

  private String succeed(String line) {
    assertThat(run(line)).as("%s", output).isZero();
    return output.toString();
  }

  private String fail(String line) {
    assertThat(run(line)).as("%s", output).isIn(FileCommands.USAGE, FileCommands.NO_FILE);
    return output.toString();
  }

  private String owner(String name) throws IOException {
    return SharedLogs.ownerOf(path(name)).map(it -> it.cluster() + " " + it.node()).orElse("none");
  }

  /** Lets a recovered node gain two members and a command, so that it is a minority again. */
  private void grow(String name, String command) throws IOException {
    SurvivingHistory history = new SurvivingHistory(List.of(Survivor.in(path(name), line -> {})));
    NodeId self = history.base().identity().node();
    long slot = history.throughSlot();
    ClusterConfiguration three =
        ClusterConfiguration.first(
            List.of(self, NodeId.of(self.value() + 1), NodeId.of(self.value() + 2)));
    ClusterConfiguration grown =
        new ClusterConfiguration(
            history.nextEpoch(), three.lastId(), three.members(), ClusterConfiguration.NO_REQUEST);
    try (FileLog log = open(name, history.base().identity().cluster().name(), self.value())) {
      log.append(
          List.of(
              new LogRecord.Learnt(slot + 1, new Decree.StopSign(grown, self)),
              TestRecords.learnt(slot + 2, command),
              new LogRecord.ChosenThrough(slot + 2)),
          () -> {});
    }
  }

  private List<Path> allFiles() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.sorted().toList();
    }
  }

  @Test
  @Tag("full")
  void keepsWhatCameAfterEachEarlierRecoveryAndEveryOldLog() throws IOException {
    Files.writeString(path("lone/notes.txt"), "of the operator");

    for (int round = 1; round <= 3; round++) {
      String before = owner("lone");
      String command = "recover /lone --in-place --accept-data-loss --cluster shop-" + round;
      assertThat(succeed(command)).contains("--existing", "lone/.retired/recovery-" + round);
      assertThat(owner("lone/.retired/recovery-" + round)).isEqualTo(before);
      assertThat(owner("lone")).startsWith("shop-" + round + " ");
      grow("lone", "after-" + round);
      assertThat(fail(command)).contains("--cluster must be a new name");
    }

    assertThat(Survivor.in(path("lone"), line -> {}).state().chosenThrough()).isEqualTo(10);
    assertThat(fail("recover /lone --in-place --accept-data-loss --cluster shop-1"))
        .contains("--cluster must be a new name");
    assertThat(path("lone/notes.txt")).hasContent("of the operator");
    assertThat(path("lone/.recovery")).doesNotExist();
  }

  @Test
  void warnsOfASecondSurvivorAlsoWithJson() {
    assertThat(succeed(ALL + WRITE + " --json")).contains("one survivor only");
  }

  @Test
  void exchangesAllGroupsAndTheNotesAndCanBeRepeated() throws IOException {
    succeed(ALL + WRITE);
    List<Path> files = allFiles();

    assertThat(succeed(ALL + WRITE)).contains("is complete", "id=1", "cluster=new");
    assertThat(succeed(ALL + WRITE + " --json")).contains("orders={created=", "new.orders");

    assertThat(allFiles()).isEqualTo(files);
    SharedLogs.requireFinished(path("host"));
    assertThat(owner("host")).isEqualTo("new 10001");
    assertThat(owner("host/groups/orders")).isEqualTo("new.orders 10001");
    assertThat(owner("host/groups/orders/.retired/recovery-1")).isEqualTo("shop.orders 1");
    assertThat(path("host/host/orders.group")).doesNotExist();
    assertThat(path("host/.retired/recovery-1/host/orders.group")).exists();
  }

  @ParameterizedTest
  @CsvSource({
    "lone, '', lone, lone, shop",
    "host, ' --all --host 1', host, host/groups/orders, shop.orders",
    "host, ' --group orders --host 1', host/groups/orders, host/groups/orders, shop.orders"
  })
  @Tag("full")
  void refusesARepeatThatDiffersAndSaysHowToRecoverAgain(
      String root, String options, String retiredIn, String group, String cluster)
      throws IOException {
    String otherGroup = group.replace(root, "other");
    // With five voters, two survivors are still no majority.
    voters = 5;
    FileTrees.delete(path(root));
    replica(root, "shop", 1);
    if (!group.equals(root)) {
      replica(group, cluster, 1);
    }
    try (FileLog log = open(otherGroup, cluster, 2)) {
      log.append(
          List.of(
              TestRecords.learnt(1, cluster),
              TestRecords.learnt(2, "only on the other"),
              new LogRecord.ChosenThrough(2)),
          () -> {});
    }
    if (!group.equals(root)) {
      replica("other", "shop", 2);
    }
    String command = "recover /" + root + " --in-place" + options + WRITE;
    String old = retiredIn + "/.retired/recovery-1";
    succeed(command);
    List<Path> files = allFiles();

    assertThat(fail(command + " /other")).contains("recovered already", old);
    assertThat(allFiles()).isEqualTo(files);

    succeed(command + " /" + old);
    assertThat(Survivor.in(path(group), line -> {}).state().chosenThrough()).isEqualTo(2);
    assertThat(fail(command + " /other")).contains("recovered already", old + " as a further");
    assertThat(succeed(command + " /other /" + old)).contains("recovery-1");
    assertThat(succeed(command + " /" + old + " /other/.")).contains("is complete");
    assertThat(Survivor.in(path(group), line -> {}).state().chosenThrough()).isEqualTo(3);
    assertThat(owner(group + "/.retired/recovery-1")).isEqualTo(cluster + " 1");

    grow(group, "acknowledged by the new cluster");
    String used = owner(group);
    fail(command + " /" + old);
    assertThat(owner(group)).isEqualTo(used);
    assertThat(path(group + "/.retired/recovery-4")).doesNotExist();
  }

  @Test
  @Tag("full")
  void recoversAHostThreeTimes() throws IOException {
    for (int round = 1; round <= 3; round++) {
      succeed(ALL + " --accept-data-loss --cluster shop-" + round);
      grow("host", "main-" + round);
      grow("host/groups/orders", "orders-" + round);
    }

    assertThat(owner("host/groups/orders")).isEqualTo("shop-3.orders 30001");
    for (String group : List.of("host", "host/groups/orders")) {
      assertThat(Survivor.in(path(group), line -> {}).state().chosenThrough()).isEqualTo(10);
    }
  }

  @ParameterizedTest
  @CsvSource({"Orders, shop 1, new.orders 10001", "MAIN, new 10001, shop.orders 1"})
  void changesNoOtherGroup(String group, String main, String orders) throws IOException {
    String command = "recover /host --in-place --host 1 --group " + group + WRITE;

    succeed(command);

    assertThat(succeed(command)).contains("is complete");
    assertThat(owner("host")).isEqualTo(main);
    assertThat(owner("host/groups/orders")).isEqualTo(orders);
    assertThat(path("host/host/orders.group")).exists();
  }

  @Test
  @Tag("full")
  void takesGroupsFromOtherSurvivorsAndSetsAsideThoseThatAreGivenUp() throws IOException {
    replica("other/groups/stock", "shop.stock", 2);
    Files.createDirectory(path("host/groups/stock")); // as an interrupted attempt leaves it

    succeed("recover /host /other --in-place --all --without ORDERS --host 1" + WRITE);

    assertThat(owner("host/groups/stock")).isEqualTo("new.stock 10001");
    assertThat(owner("other/groups/stock")).isEqualTo("shop.stock 2");
    assertThat(FileLog.in(path("host/groups/orders")).absence()).isPresent();
    assertThat(owner("host/groups/orders/.retired/recovery-1")).isEqualTo("shop.orders 1");
  }

  @Test
  void reachesAGroupOnAnotherDiskThroughALink() throws IOException {
    Files.move(path("host/groups/orders"), path("far"));
    assertThat(fail(ALL + WRITE)).contains("the host has run the group orders", "symbolic link");
    Files.createSymbolicLink(path("host/groups/orders"), path("far"));

    succeed(ALL + WRITE);

    assertThat(owner("far")).isEqualTo("new.orders 10001");
    assertThat(owner("far/.retired/recovery-1")).isEqualTo("shop.orders 1");
  }

  @Test
  void warnsOfAnUnreadLogOfAGroupThatAnotherSurvivorHas() throws IOException {
    Files.move(path("host/groups/orders"), path("far"));
    replica("other/groups/orders", "shop.orders", 2);

    assertThat(succeed("recover /host /other --in-place --all --host 1" + WRITE))
        .containsOnlyOnce("caution: the host has run the group orders")
        .contains("symbolic link");
  }

  @Test
  void recoversAGroupInItsOwnDirectoryAndNamesItsStore() throws IOException {
    Files.move(path("host/groups/orders"), path("far"));
    Files.createFile(path("far/has-store"));

    assertThat(succeed("recover /far --in-place --group orders --host 1" + WRITE))
        .contains("groups.orders.cluster=new.orders", "store on disk away (group orders)");

    assertThat(owner("far")).isEqualTo("new.orders 10001");
    assertThat(path("far/groups")).doesNotExist();
  }

  @Test
  void letsNothingButTheSameCommandUseAHalfDoneDirectory() throws IOException {
    interruptAfterMain();

    assertThatThrownBy(() -> SharedLogs.requireFinished(path("host")))
        .hasMessageContaining("repeat");
    for (String other :
        List.of(
            "recover /host --all",
            "recover /host --all --host 1 --to /new" + WRITE,
            "recover /lone --all --host 1 --to /host" + WRITE,
            "recover /host --in-place --group orders --host 1" + WRITE,
            ALL + WRITE + " /lone",
            ALL + " --cluster other --accept-data-loss")) {
      assertThat(fail(other)).contains("--in-place --all --host 1 --cluster new --accept-data");
    }
    Files.move(path("host/groups/orders"), path("unmounted"));
    assertThat(fail(ALL + WRITE)).contains("mount its volume");
    Files.move(path("unmounted"), path("host/groups/orders"));

    assertThat(succeed(ALL + WRITE)).contains("is complete");
    assertThat(owner("host/groups/orders")).isEqualTo("new.orders 10001");
    SharedLogs.requireFinished(path("host"));
  }

  @Test
  void completesARecoveryThatAnEarlierReleaseBeganWithAnOptionOfItsOwn() throws IOException {
    interruptAfterMain();
    for (String name :
        List.of(".recovery/begun", "origin.txt", "groups/orders/.recovery/new/origin.txt")) {
      Path file = path("host/" + name);
      Files.writeString(
          file, Files.readString(file).replace("--cluster new", "--cluster new --keep-unproved"));
    }

    assertThat(succeed(ALL + WRITE)).contains("is complete");

    SharedLogs.requireFinished(path("host"));
  }

  /** Leaves what a crash between two groups does, with a plan as this release has stored it. */
  private void interruptAfterMain() throws IOException {
    succeed(ALL + WRITE);
    Path orders = path("host/groups/orders");
    LogExchange exchange = new LogExchange(orders);
    Files.createDirectories(exchange.incoming());
    LogExchange.move(StoredReplica.filesIn(orders), orders, exchange.incoming());
    Files.move(orders.resolve(".retired/recovery-1"), exchange.outgoing());
    LogExchange.move(StoredReplica.filesIn(exchange.outgoing()), exchange.outgoing(), orders);
    Files.createFile(path("host/groups/.unfinished"));
    Files.writeString(
        Files.createDirectory(path("host/.recovery")).resolve("begun"),
        """
        format=1
        options=--all --host 1 --cluster new
        retired=recovery-1
        whole-host=true
        groups=main,orders
        """);
  }

  @Test
  void beginsAgainWithAnyOptionsIfNoOldFileHasMoved() throws IOException {
    Files.createDirectories(path("host/.recovery/old"));
    Files.writeString(
        path("host/.recovery/planned"),
        "format=1\noptions=--cluster typo\nretired=recovery-1\nwhole-host=true\ngroups=main\n");
    Files.createFile(path("host/groups/.unfinished"));
    assertThat(fail("recover /host --all")).contains("with all its directories and options");

    succeed(ALL + WRITE);

    assertThat(owner("host/groups/orders")).isEqualTo("new.orders 10001");
  }

  @Test
  void refusesThePlanOfALaterRelease() throws IOException {
    Files.writeString(Files.createDirectory(path("lone/.recovery")).resolve("begun"), "format=2\n");

    assertThat(fail("recover /lone --in-place" + WRITE)).contains("from a later release");
  }

  @ParameterizedTest
  @ValueSource(strings = {"host", "host/host", "host/groups/orders"})
  void refusesADirectoryThatIsInUse(String locked) throws IOException {
    DirectoryLock lock = DirectoryLock.acquire(path(locked), "lock");
    try (lock) {
      assertThat(fail(ALL + WRITE)).containsAnyOf("is in use", "is already open");
    }

    assertThat(owner("host")).isEqualTo("shop 1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/lone --in-place --to /new | either --to or --in-place",
        "/missing --in-place | is not a directory",
        "/host/groups --in-place | contains another data directory",
        "/host --in-place | add --host with the id",
        "/host --in-place --host 1 | add --all",
        "/host --in-place --all --host 2 | belongs to host 1",
        "/host /missing --in-place --all --host 1 | is not a directory",
        "/host/groups/orders --in-place --group orders --host 1 | inside a host's directory",
        "/lone --in-place --group orders --host 1 | does not look like the group orders"
      })
  void saysWhatToDoAndChangesNothing(String arguments, String advice) throws IOException {
    List<Path> files = allFiles();

    assertThat(fail("recover " + arguments + WRITE)).contains(advice);

    assertThat(allFiles()).isEqualTo(files);
  }

  @Test
  void needsTheConfirmation() {
    assertThat(fail("recover /lone --in-place --cluster new")).contains("only used together");
  }

  @Test
  void waitsForAHostThatHasBegunToSetALogAside() throws IOException {
    Files.createDirectories(path("host/groups/orders/.retired/replica-1.moving"));

    assertThat(fail(ALL + WRITE)).contains("start and stop it once");
  }

  @ParameterizedTest
  @ValueSource(strings = {"host/kv", "host/kv/groups/orders", "host/groups/orders/orders"})
  void refusesASourceWithAnotherDataDirectoryInside(String inner) throws IOException {
    replica(inner, "later", 1);

    for (String target : List.of("--to /new", "--in-place")) {
      assertThat(fail("recover /host --all --host 1 " + target + WRITE))
          .contains("contains another data directory, " + path(inner));
    }
    assertThat(path("new")).doesNotExist();

    Files.move(path(inner), Files.createDirectory(path("host/.retired")).resolve("kv"));
    succeed("recover /host --all");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  void leavesTheFilesToTheUserOfTheService(boolean isMountPoint) throws IOException {
    try (Stream<Path> files = Files.walk(path("host"))) {
      for (Path file : files.skip(isMountPoint ? 1 : 0).toList()) {
        Files.setAttribute(file, "unix:uid", 1234);
        Files.setAttribute(file, "unix:gid", 2345);
      }
    }
    Path foreign = Files.createFile(path("host/.key"));

    succeed(ALL + WRITE);

    try (Stream<Path> files = Files.walk(path("host"))) {
      for (Path file : files.skip(1).filter(it -> !it.equals(foreign)).toList()) {
        assertThat(Files.readAttributes(file, "unix:uid,gid"))
            .as("%s", file)
            .containsValues(1234, 2345);
      }
    }
    assertThat(Files.getAttribute(foreign, "unix:uid")).isEqualTo(0);
  }
}
