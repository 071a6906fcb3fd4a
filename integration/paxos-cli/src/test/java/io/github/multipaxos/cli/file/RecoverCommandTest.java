package io.github.multipaxos.cli.file;

import static io.github.multipaxos.log.fixture.TestRecords.decree;
import static io.github.multipaxos.log.fixture.TestRecords.learnt;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.tool.NewCluster;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.Noop;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.model.VoterSettings;
import io.github.multipaxos.node.state.SnapshotPreamble;
import io.github.multipaxos.protocol.slots.RecoveredState;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.spi.PeerMemory;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Each cluster has four or five members, of which one or two are left. */
@Tag("full")
class RecoverCommandTest {

  private static final Set<NodeId> VOTERS =
      Set.of(NodeId.of(1), NodeId.of(2), NodeId.of(3), NodeId.of(4), NodeId.of(5));

  private static final Set<NodeId> FOUR =
      Set.of(NodeId.of(1), NodeId.of(2), NodeId.of(4), NodeId.of(5));

  @TempDir private Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private Path survivor(int node, LogRecord... records) throws IOException {
    return survivor(node, VOTERS, records);
  }

  private Path survivor(int node, Set<NodeId> voters, LogRecord... records) throws IOException {
    Path data = directory.resolve("data-" + node);
    try (FileLog log = FileLog.in(data, CheckedLog.SMALL)) {
      log.open(new ClusterId("shop"), NodeId.of(node), voters, record -> {}, (reason, cause) -> {});
      log.append(List.of(records), () -> {});
    }
    return data;
  }

  /**
   * One of two survivors of four voters: they cannot serve, but have a member of every majority.
   */
  private Path half(int node, LogRecord... records) throws IOException {
    Path data = survivor(node, FOUR, records);
    try (FileLog log = FileLog.in(data, CheckedLog.SMALL)) {
      log.open(new ClusterId("shop"), NodeId.of(node), FOUR, record -> {}, (reason, cause) -> {});
      log.peers().admit(() -> {});
    }
    return data;
  }

  private int run(Object... arguments) {
    String[] words = new String[arguments.length + 1];
    words[0] = "recover";
    for (int i = 0; i < arguments.length; i++) {
      words[i + 1] = arguments[i].toString();
    }
    CommandLine command =
        FileCommands.addTo(new CommandLine(CommandSpec.create().name("paxos")), String::valueOf)
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true));
    return FileCommands.execute(command, words);
  }

  private int write(Path target, Object... survivors) {
    Object[] arguments = Arrays.copyOf(survivors, survivors.length + 5);
    List<Object> options = List.of("--to", target, "--cluster", "shop-2", "--accept-data-loss");
    for (int i = 0; i < options.size(); i++) {
      arguments[survivors.length + i] = options.get(i);
    }
    return run(arguments);
  }

  /** Returns what node 6, with which the cluster continues, finds in the new directory. */
  private static RecoveredState open(Path data, List<Decree> decrees) throws IOException {
    RecoveredState state = new RecoveredState();
    try (FileLog log = FileLog.in(data)) {
      Identity identity =
          log.open(
              new ClusterId("shop-2"),
              NodeId.of(6),
              Set.of(NodeId.of(6)),
              state::add,
              (reason, cause) -> {});
      if (!log.snapshots().list().isEmpty()) {
        state.restored(log.snapshots().list().get(0).slot());
      }
      ClusterConfiguration members = state.configuration().orElseThrow();
      assertThat(members.membership().voters()).containsExactly(NodeId.of(6));
      assertThat(members.members().get(NodeId.of(6)).incarnation())
          .isEqualTo(identity.incarnation());
      assertThat(state.promised()).isEqualTo(Ballot.lowestOf(members.epoch()));
      decrees.addAll(log.read(state.snapshotSlot() + 1, state.chosenThrough() - 1, 1 << 20));
    }
    return state;
  }

  @Test
  void showsWhatMayBeLostAndWritesNothing() throws IOException {
    Path left =
        survivor(
            2,
            voted(1, 1, "one"),
            voted(2, 1, "two"),
            new LogRecord.ChosenThrough(1),
            new LogRecord.Promised(new Ballot(7, NodeId.of(3))));

    assertThat(run(left)).isZero();

    assertThat(out.toString())
        .containsSubsequence("epoch", "0, voters [1, 2, 3, 4, 5]")
        .containsSubsequence("highest promise", "7.3")
        .containsSubsequence("chosen through", "slot 1")
        .containsSubsequence("votes after that", "1, in slot 2")
        .containsSubsequence("missing voters", "[1, 3, 4, 5]")
        .containsSubsequence("kept without proof", "slot 2")
        .contains("nothing was written");
    assertThat(Files.list(directory)).containsExactly(left);
  }

  @Test
  void continuesWithTheHighestVotesOfAllSurvivors() throws IOException {
    Path left =
        half(
            2,
            voted(1, 1, "one"),
            voted(2, 1, "two"),
            voted(3, 1, "old"),
            voted(5, 1, "five"),
            new LogRecord.ChosenThrough(2));
    Path other = half(4, voted(1, 1, "one"), voted(3, 2, "three"));
    Path target = directory.resolve("new");
    List<Decree> decrees = new ArrayList<>();

    assertThat(write(target, left, other)).as(err.toString()).isZero();

    assertThat(open(target, decrees).chosenThrough()).isEqualTo(6);
    assertThat(decrees)
        .containsExactly(
            decree("one"), decree("two"), decree("three"), Noop.INSTANCE, decree("five"));
    assertThat(out.toString()).contains("stop their clients, or wait for the longest time to live");
    assertThat(target.resolve(NewCluster.ORIGIN))
        .content()
        .contains(System.getProperty("user.name"), "node 6 of cluster shop-2", left.toString());
  }

  /** Slot 3 has a vote of a later leader, which had made sure that the stop sign is void. */
  @Test
  void keepsTheKindOfStateMachine() throws IOException {
    Path left = survivor(2, voted(1, 1, "one"), new LogRecord.ChosenThrough(1));
    try (FileLog log = FileLog.in(left, CheckedLog.SMALL)) {
      log.open(new ClusterId("shop"), NodeId.of(2), VOTERS, record -> {}, (reason, cause) -> {});
      log.facts().orElseThrow().put("kind", new byte[] {1, 'x'});
    }
    Path target = directory.resolve("new");

    assertThat(write(target, left)).as(err.toString()).isZero();

    try (FileLog log = FileLog.in(target)) {
      NodeId next = NodeId.of(6);
      log.open(new ClusterId("shop-2"), next, Set.of(next), record -> {}, (reason, cause) -> {});
      assertThat(log.facts().orElseThrow().get("kind").orElseThrow()).containsExactly(1, 'x');
    }
  }

  @Test
  void ignoresAStopSignThatWasNotChosen() throws IOException {
    ClusterConfiguration others = ClusterConfiguration.first(VOTERS).recovered(1, NodeId.of(9), 1);
    Vote sign = new Vote(new Ballot(1, NodeId.of(1)), new StopSign(others, NodeId.of(9)));
    Path left = half(2, voted(1, 1, "one"), new LogRecord.Voted(2, sign), voted(3, 2, "three"));
    List<Decree> decrees = new ArrayList<>();

    assertThat(write(directory.resolve("new"), left, half(4))).as(err.toString()).isZero();

    open(directory.resolve("new"), decrees);
    assertThat(decrees).containsExactly(decree("one"), Noop.INSTANCE, decree("three"));
  }

  /** The power failed before the node had recorded that its prefix reaches slot 3. */
  @Test
  void keepsWhatIsKnownToBeChosenAfterAStopSign() throws IOException {
    StopSign sign =
        new StopSign(ClusterConfiguration.first(VOTERS).completed(node -> 1), NodeId.of(1));
    Path left =
        survivor(
            2,
            learnt(1, "one"),
            voted(4, 1, "void"),
            new LogRecord.Learnt(2, sign),
            learnt(3, "three"));
    List<Decree> decrees = new ArrayList<>();

    assertThat(write(directory.resolve("new"), left)).as(err.toString()).isZero();

    open(directory.resolve("new"), decrees);
    assertThat(decrees).containsExactly(decree("one"), sign, decree("three"));
  }

  @Test
  void continuesFromAMajorityOfWitnessesWhichCannotLead() throws IOException {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    for (NodeId voter : VOTERS) {
      boolean isWitness = voter.value() <= 3;
      members.put(
          voter,
          new ConfiguredMember(Kind.VOTER, "", 1)
              .with(isWitness ? VoterSettings.WITNESS : VoterSettings.DEFAULT));
    }
    StopSign sign =
        new StopSign(
            new ClusterConfiguration(1, 5, members, ClusterConfiguration.NO_REQUEST), NodeId.of(4));
    LogRecord[] records = {new LogRecord.Learnt(1, sign), new LogRecord.ChosenThrough(1)};

    int code =
        write(
            directory.resolve("new"),
            survivor(1, records),
            survivor(2, records),
            survivor(3, records));

    assertThat(code).as(err.toString()).isZero();
    assertThat(open(directory.resolve("new"), new ArrayList<>()).chosenThrough()).isEqualTo(2);
  }

  @Test
  void keepsTheSnapshotThatReplacesTheLog() throws IOException {
    Path left = survivor(2, voted(1, 1, "one"), voted(2, 1, "two"), new LogRecord.ChosenThrough(2));
    try (FileLog log = FileLog.in(left, CheckedLog.SMALL)) {
      log.open(new ClusterId("shop"), NodeId.of(2), VOTERS, record -> {}, (reason, cause) -> {});
      ByteArrayOutputStream content = new ByteArrayOutputStream();
      SnapshotPreamble.write(ClusterConfiguration.first(VOTERS), new DataOutputStream(content));
      try (SnapshotStore.Draft draft = log.snapshots().begin(4)) { // ahead of the log
        draft.write(content.toByteArray(), 0, content.size());
        draft.finish();
      }
    }

    assertThat(write(directory.resolve("new"), left)).as(err.toString()).isZero();

    RecoveredState state = open(directory.resolve("new"), new ArrayList<>());
    assertThat(state.snapshotSlot()).isEqualTo(4);
    assertThat(state.chosenThrough()).as("a no-op and the stop sign follow").isEqualTo(6);
  }

  /** Only a snapshot records that a command was skipped, and a witness may have none. */
  @Test
  void takesTheNewestSnapshotAlsoIfAnotherLogIsLonger() throws IOException {
    Path skipping = survivor(2, voted(1, 1, "bad"), new LogRecord.ChosenThrough(1));
    try (FileLog log = FileLog.in(skipping, CheckedLog.SMALL)) {
      log.open(new ClusterId("shop"), NodeId.of(2), VOTERS, record -> {}, (reason, cause) -> {});
      try (SnapshotStore.Draft draft = log.snapshots().begin(1)) {
        SnapshotPreamble.write(
            ClusterConfiguration.first(VOTERS), new DataOutputStream(draft.stream()));
        draft.finish();
      }
    }
    Path witness =
        survivor(4, voted(1, 1, "bad"), voted(2, 1, "two"), new LogRecord.ChosenThrough(2));
    List<Decree> replayed = new ArrayList<>();

    assertThat(write(directory.resolve("new"), skipping, witness)).as(err.toString()).isZero();

    assertThat(open(directory.resolve("new"), replayed).snapshotSlot()).isEqualTo(1);
    assertThat(replayed).containsExactly(decree("two"));
  }

  @Test
  void repeatsARecoveryThatDied() throws IOException {
    Path left = survivor(2, learnt(1, "one"));
    Path unfinished = Files.createDirectory(directory.resolve("new.unfinished"));
    Files.writeString(unfinished.resolve("identity"), "half");

    assertThat(write(directory.resolve("new"), left)).as(err.toString()).isZero();

    assertThat(open(directory.resolve("new"), new ArrayList<>()).chosenThrough()).isEqualTo(2);
    assertThat(unfinished).doesNotExist();
    assertThat(write(directory.resolve("new"), left)).isNotZero();
    assertThat(err.toString()).contains("exists already");
  }

  @Test
  void leavesTheDirectoryOfARecoveryThatStillRuns() throws IOException {
    assumeThat(Path.of("/proc/locks")).isReadable();
    Path left = survivor(2, voted(1, 1, "one"));
    Path unfinished = directory.resolve("new.unfinished");
    try (FileLog log = FileLog.in(unfinished, CheckedLog.SMALL)) {
      log.open(new ClusterId("a"), NodeId.of(6), VOTERS, record -> {}, (reason, cause) -> {});

      assertThat(write(directory.resolve("new"), left)).isNotZero();

      assertThat(err.toString()).contains(unfinished + " is in use by process");
      assertThat(unfinished.resolve("identity")).exists();
    }
  }

  @Test
  void saysWhyItWaitsWhileTheDiskIsFull() {
    CompletableFuture<Void> durable = new CompletableFuture<>();
    List<String> warnings = new ArrayList<>();

    new NewCluster.Failures(durable, warnings::add).shortage("No space left on device");

    assertThat(warnings).singleElement().asString().contains("No space left", "free disk space");
    assertThat(durable).isNotDone();
  }

  @Test
  void writesNothingIntoTheDirectoryOfASurvivor() throws IOException {
    Path left = survivor(2, voted(1, 1, "one"));

    assertThat(write(left.resolve("new"), left)).isNotZero();

    assertThat(err.toString()).contains("is inside " + left);
    assertThat(left.resolve("new")).doesNotExist();
  }

  @Test
  void refusesWhatNeedsNoRecoveryOrWouldNotSeparateTheClusters() throws IOException {
    Path two = survivor(2, voted(1, 1, "one"));
    Path three = survivor(3, voted(1, 1, "one"));
    Path four = survivor(4);
    Path joining = survivor(6, Set.of());

    assertThat(write(directory.resolve("new"), two, three, four)).isNotZero();
    assertThat(err.toString()).contains("these nodes are a majority, so do not recover");
    assertThat(run(joining)).isNotZero();
    assertThat(err.toString()).contains("has never been a member");
    assertThat(run(two, "--to", directory.resolve("new"))).isEqualTo(64);
    assertThat(
            run(two, "--to", directory.resolve("new"), "--cluster", "shop", "--accept-data-loss"))
        .isEqualTo(64);
    assertThat(err.toString()).contains("must be a new name: this cluster was called shop before");
    assertThat(directory.resolve("new")).doesNotExist();
  }

  /** Members of the time before the first recovery would take the cluster for their own. */
  @Test
  void refusesANameFromBeforeAnEarlierRecovery() throws IOException {
    Path two = survivor(2, voted(1, 1, "one"));
    String earlier = "as  node 2 of cluster shop\n  node  1 of cluster shop-2\n";
    Files.writeString(two.resolve(NewCluster.ORIGIN), earlier);
    Path target = directory.resolve("new");

    assertThat(write(target, two)).isEqualTo(64);
    assertThat(err.toString()).contains("this cluster was called shop-2 before");
    assertThat(target).doesNotExist();

    assertThat(run(two, "--to", target, "--cluster", "shop-3", "--accept-data-loss")).isZero();
    assertThat(target.resolve(NewCluster.ORIGIN)).content().contains("shop-3", earlier);
  }

  private static void changePeers(Path data, int node, Consumer<PeerMemory> change)
      throws IOException {
    try (FileLog log = FileLog.in(data, CheckedLog.SMALL)) {
      log.open(new ClusterId("shop"), NodeId.of(node), VOTERS, record -> {}, (reason, cause) -> {});
      change.accept(log.peers());
    }
  }

  @Test
  void refusesDirectoriesOfTwoClustersWithTheSameName() throws IOException {
    Path own = survivor(2, voted(1, 1, "own"));
    Path foreign = survivor(4, voted(1, 1, "foreign"));
    changePeers(
        own, 2, it -> it.put(new KnownPeer(NodeId.of(1), 7, 1, 1, LogPosition.NONE), () -> {}));
    changePeers(
        foreign, 4, it -> it.put(new KnownPeer(NodeId.of(1), 8, 1, 1, LogPosition.NONE), () -> {}));

    assertThat(write(directory.resolve("new"), own, foreign)).isNotZero();

    assertThat(err.toString()).contains("know different data directories of node 1");
    assertThat(directory.resolve("new")).doesNotExist();
  }

  @Test
  void doesNotCountARejectedDirectoryTowardsAMajority() throws IOException {
    Path copy = survivor(3, voted(1, 1, "one"));
    changePeers(copy, 3, PeerMemory::reject);

    assertThat(write(directory.resolve("new"), survivor(1), survivor(2), copy))
        .as(err.toString())
        .isZero();
  }

  /** The node has voted in the next epoch, but has no record that the stop sign was chosen. */
  @Test
  void keepsAStopSignThatAVoteOfTheNextEpochFollows() throws IOException {
    NodeId leader = NodeId.of(1);
    StopSign sign = new StopSign(ClusterConfiguration.first(FOUR).completed(node -> 1), leader);
    Path left =
        half(
            2,
            voted(3, 1, "void"),
            new LogRecord.Voted(1, new Vote(new Ballot(2, leader), sign)),
            new LogRecord.Voted(2, new Vote(Ballot.lowestOf(1).next(leader), decree("two"))));
    List<Decree> decrees = new ArrayList<>();

    assertThat(write(directory.resolve("new"), left, half(4))).as(err.toString()).isZero();

    open(directory.resolve("new"), decrees);
    assertThat(decrees).containsExactly(sign, decree("two"));
  }

  @Test
  void endsBeforeAGapAndSaysWhatIsLeftOut() throws IOException {
    Path left =
        survivor(
            2,
            voted(1, 1, "one"),
            new LogRecord.ChosenThrough(1),
            voted(2, 1, "two"),
            learnt(4, "four"),
            voted(5, 1, "five"));
    List<Decree> decrees = new ArrayList<>();

    assertThat(write(directory.resolve("new"), left)).as(err.toString()).isZero();

    RecoveredState state = open(directory.resolve("new"), decrees);
    assertThat(decrees).containsExactly(decree("one"), decree("two"));
    assertThat(state.learnt()).isEmpty();
    assertThat(state.votes()).isEmpty();
    assertThat(out.toString())
        .containsSubsequence("1 command in slot 2", "kept without proof", "slot 2")
        .contains("slots 3 to 5, of which these directories have 2 commands");
  }

  /** The next leader had only begun to propose the open slots again. */
  @Test
  void keepsTheVotesForAnEarlierLeader() throws IOException {
    Path left = survivor(2, voted(1, 1, "one"), voted(2, 1, "old"), voted(3, 1, "three"));
    Path other = survivor(4, voted(2, 2, "two"));
    List<Decree> decrees = new ArrayList<>();

    assertThat(write(directory.resolve("new"), left, other)).as(err.toString()).isZero();

    open(directory.resolve("new"), decrees);
    assertThat(decrees).containsExactly(decree("one"), decree("two"), decree("three"));
  }

  @Test
  void endsBeforeAnUnprovedStopSignThatIsOutvoted() throws IOException {
    ClusterConfiguration next = ClusterConfiguration.first(VOTERS).completed(node -> 1);
    Vote sign = new Vote(new Ballot(1, NodeId.of(1)), new StopSign(next, NodeId.of(1)));
    Path left = survivor(2, voted(1, 1, "one"), new LogRecord.Voted(2, sign), voted(3, 2, "three"));

    assertThat(run(left, "--json")).as(err.toString()).isZero();

    assertThat(out.toString()).contains("lastSlot=1", "leftOutThroughSlot=3");
  }

  /** The power failed before node 2 had recorded that the sign, for which it voted, is chosen. */
  @Test
  void doesNotTakeDecreesOfTheNextEpochAsProofAgainstAStopSign() throws IOException {
    StopSign sign =
        new StopSign(ClusterConfiguration.first(FOUR).completed(node -> 1), NodeId.of(1));
    Vote vote = new Vote(new Ballot(1, NodeId.of(1)), sign);
    Path left = half(2, new LogRecord.Voted(1, vote), learnt(2, "two"));
    List<Decree> decrees = new ArrayList<>();

    assertThat(write(directory.resolve("new"), left, half(4))).as(err.toString()).isZero();

    open(directory.resolve("new"), decrees);
    assertThat(decrees).containsExactly(sign, decree("two"));
  }

  @Test
  void keepsTheLevelOfAnUpgradedCluster() throws IOException {
    ClusterConfiguration upgraded =
        ClusterConfiguration.first(VOTERS).completed(node -> 1).withVersions(new Versions(4, 1));
    StopSign sign = new StopSign(upgraded, NodeId.of(1));
    Path left =
        survivor(
            2,
            new LogRecord.Learnt(1, sign),
            new LogRecord.Learnt(2, decree("two")),
            new LogRecord.ChosenThrough(2),
            new LogRecord.Voted(3, new Vote(Ballot.lowestOf(1), decree("three"))));
    List<Decree> decrees = new ArrayList<>();

    assertThat(write(directory.resolve("new"), left)).as("%s", err).isZero();

    RecoveredState state = open(directory.resolve("new"), decrees);
    assertThat(state.configuration().orElseThrow().versions().level()).isEqualTo(4);
    assertThat(decrees).containsExactly(sign, decree("two"), decree("three"));
  }

  /** Unconfirmed directories prove nothing by what they lack, but their votes were cast. */
  @Test
  void takesOnlyTheVotesOfAnAcceptQuorumInOneBallotAsProof() throws IOException {
    Path one = survivor(1, voted(1, 1, "one"), voted(2, 1, "two"));
    Path two = survivor(2, voted(1, 1, "one"), voted(2, 2, "two"));
    Path three = survivor(3, voted(1, 1, "one"), voted(2, 2, "two"));
    changePeers(three, 3, PeerMemory::reject);
    List<Decree> decrees = new ArrayList<>();

    assertThat(write(directory.resolve("new"), one, two, three)).as(err.toString()).isZero();

    open(directory.resolve("new"), decrees);
    assertThat(decrees).containsExactly(decree("one"), decree("two"));
    assertThat(out.toString())
        .contains("through slot 1, which was chosen")
        .containsPattern("kept without proof +slot 2,");
  }

  /** The missing voters may have chosen anything instead of the sign that makes node 2 enough. */
  @Test
  void promisesNothingAfterAnUnprovedStopSign() throws IOException {
    Path left = survivor(2);
    try (FileLog log = FileLog.in(left, CheckedLog.SMALL)) {
      Identity own =
          log.open(new ClusterId("shop"), NodeId.of(2), VOTERS, record -> {}, (why, cause) -> {});
      ClusterConfiguration alone =
          new ClusterConfiguration(
              1,
              5,
              new TreeMap<>(
                  Map.of(own.node(), new ConfiguredMember(Kind.VOTER, "", own.incarnation()))),
              ClusterConfiguration.NO_REQUEST);
      Vote vote = new Vote(new Ballot(1, own.node()), new StopSign(alone, own.node()));
      log.append(List.of(new LogRecord.Voted(1, vote)), () -> {});
    }

    assertThat(run(left, "--json")).as(err.toString()).isZero();

    assertThat(out.toString()).contains("lastSlot=1", "complete=false");
  }

  private static KnownPeer noteOf(Path data, int node) throws IOException {
    try (FileLog log = FileLog.in(data, CheckedLog.SMALL)) {
      return KnownPeer.of(
          log.open(
              new ClusterId("shop"), NodeId.of(node), VOTERS, record -> {}, (why, cause) -> {}));
    }
  }

  /** Node 1 knows that the log of node 3 got further in the same boot (rule N8). */
  @Test
  void doesNotCountACopyOfARunningNodeTowardsAMajority() throws IOException {
    Path one = survivor(1, voted(1, 1, "one"));
    Path copy = survivor(3, voted(1, 1, "one"));
    KnownPeer note = noteOf(copy, 3).withPosition(new LogPosition(new Ballot(1, NodeId.of(1)), 9));
    changePeers(one, 1, it -> it.put(note, () -> {}));

    assertThat(run(one, survivor(2), copy, "--json")).as(err.toString()).isZero();

    assertThat(out.toString()).contains("majority=false", "complete=false");
  }

  /** Node 4 met node 2 on an empty mount point before it knew the configuration (rule N10). */
  @Test
  void believesTheConfigurationRatherThanANote() throws IOException {
    Path two = survivor(2);
    long named = noteOf(two, 2).incarnation();
    SortedMap<NodeId, ConfiguredMember> members =
        new TreeMap<>(ClusterConfiguration.first(VOTERS).members());
    members.put(NodeId.of(2), new ConfiguredMember(Kind.VOTER, "", named));
    StopSign sign =
        new StopSign(
            new ClusterConfiguration(1, 5, members, ClusterConfiguration.NO_REQUEST), NodeId.of(1));
    Path four = survivor(4, new LogRecord.Learnt(1, sign), new LogRecord.ChosenThrough(1));
    KnownPeer note = new KnownPeer(NodeId.of(2), named + 1, 1, 1, LogPosition.NONE);
    changePeers(four, 4, it -> it.put(note, () -> {}));

    assertThat(run(two, four)).as(err.toString()).isZero();
  }

  @Test
  void acceptsAnEmptyMountPoint() throws IOException {
    Path volume = Files.createDirectories(directory.resolve("volume/lost+found")).getParent();
    List<Decree> decrees = new ArrayList<>();

    assertThat(write(volume, survivor(2, learnt(1, "one")))).as(err.toString()).isZero();

    open(volume, decrees);
    assertThat(decrees).containsExactly(decree("one"));
    assertThat(volume.resolve("lost+found")).isDirectory();
  }

  /** Returns a survivor that has chosen slots 1 to 4, each in a frame of its own. */
  private Path withFourFrames(Set<NodeId> voters, long snapshotSlot) throws IOException {
    Path data = directory.resolve("data-5");
    try (FileLog log = FileLog.in(data, CheckedLog.SMALL.withSegmentBytes(1 << 15))) {
      log.open(new ClusterId("shop"), NodeId.of(5), voters, record -> {}, (reason, cause) -> {});
      for (int slot = 1; slot <= 4; slot++) {
        CompletableFuture<Void> durable = new CompletableFuture<>();
        log.append(
            List.of(voted(slot, 1, "value " + slot), new LogRecord.ChosenThrough(slot)),
            () -> durable.complete(null));
        durable.join();
      }
      if (snapshotSlot > 0) {
        try (SnapshotStore.Draft draft = log.snapshots().begin(snapshotSlot)) {
          DataOutputStream content = new DataOutputStream(draft.stream());
          SnapshotPreamble.write(ClusterConfiguration.first(voters), content);
          draft.finish();
        }
      }
    }
    return data;
  }

  /** Changes the bytes from {@code text} on; one byte, or all that follow. */
  private static void damage(Path data, String text, boolean throughEnd) throws IOException {
    Path segment = data.resolve("segment-000000000001.log");
    byte[] bytes = Files.readAllBytes(segment);
    int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
    Arrays.fill(bytes, at, throughEnd ? bytes.length : at + 1, (byte) '?');
    Files.write(segment, bytes);
  }

  private List<Decree> recovered(Path left) throws IOException {
    assertThat(write(directory.resolve("new"), left)).as(err.toString()).isZero();
    List<Decree> decrees = new ArrayList<>();
    open(directory.resolve("new"), decrees);
    return decrees;
  }

  @Test
  void acceptsDamageThatTheSnapshotCovers() throws IOException {
    Path left = withFourFrames(VOTERS, 2);
    damage(left, "value 1", false);

    assertThat(recovered(left)).containsExactly(decree("value 3"), decree("value 4"));
    assertThat(out.toString()).contains("damaged: " + left).doesNotContain("left out  ");
  }

  /** The only member of a cluster is a majority, but has no peer to repair its log from. */
  @Test
  void offersThePrefixBeforeOtherDamage() throws IOException {
    Path left = withFourFrames(Set.of(NodeId.of(5)), 0);
    damage(left, "value 3", false);

    assertThat(recovered(left)).containsExactly(decree("value 1"), decree("value 2"));
    assertThat(out.toString()).containsSubsequence("left out", "slots 3 to 4");
  }

  @Test
  void offersThePrefixOfALogWhoseEndIsLost() throws IOException {
    Path left = withFourFrames(Set.of(NodeId.of(5)), 0);
    damage(left, "value 3", true);

    assertThat(recovered(left)).containsExactly(decree("value 1"), decree("value 2"));
    assertThat(out.toString()).containsSubsequence("may be lost", "after slot 2");
  }

  @Test
  void acceptsADirectoryThatHasLostItsIdentity() throws IOException {
    Path left = withFourFrames(VOTERS, 0);
    Files.delete(left.resolve("identity"));

    assertThat(recovered(left)).hasSize(4);
  }

  @Test
  void doesNotMakeAnEmptyClusterOfADamagedOne() throws IOException {
    Path left = withFourFrames(VOTERS, 0);
    damage(left, "value 1", false);

    assertThat(write(directory.resolve("new"), left)).isEqualTo(66);

    assertThat(err.toString()).contains("nothing can be kept");
    assertThat(directory.resolve("new")).doesNotExist();
  }

  @Test
  void ignoresASnapshotOfAnotherCluster() throws IOException {
    Path left = withFourFrames(VOTERS, 0);
    Path other = directory.resolve("other");
    try (FileLog log = FileLog.in(other, CheckedLog.SMALL)) {
      log.open(new ClusterId("other"), NodeId.of(5), VOTERS, record -> {}, (reason, cause) -> {});
      try (SnapshotStore.Draft draft = log.snapshots().begin(9)) {
        SnapshotPreamble.write(
            ClusterConfiguration.first(VOTERS), new DataOutputStream(draft.stream()));
        draft.finish();
      }
    }
    Files.copy(other.resolve(LogFormat.snapshotName(9)), left.resolve(LogFormat.snapshotName(9)));

    assertThat(recovered(left)).hasSize(4);
  }
}
