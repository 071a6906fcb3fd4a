package io.github.multipaxos.testkit.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.Timers;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.NoStateMachine;
import io.github.multipaxos.protocol.step.SafetyViolation;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.wrapper.CommandName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real nodes, without threads, which a command stops and the setting of their error starts. */
class SkippedCommandsTest {

  /** Cannot decode {@code ?}, and hides what follows a colon. */
  private static final Codec<String> CODEC =
      new Codec<>() {
        @Override
        public byte[] encode(String command) {
          return Codec.strings().encode(command);
        }

        @Override
        public String decode(ByteBuffer bytes) {
          String command = Codec.strings().decode(bytes);
          if (command.startsWith("?")) {
            throw new IllegalArgumentException("unknown letter");
          }
          return command;
        }

        @Override
        public String describe(String command) {
          return command.replaceFirst(":.*", ":***");
        }
      };

  private final Map<Integer, Text> texts = new HashMap<>();
  private final Set<Integer> corrected = new HashSet<>();
  private final Cluster<String, String> cluster = new Cluster<>(3, CODEC, this::text);

  /** Appends each command, and then throws if it begins with {@code !}. */
  private static class Text implements OwningStateMachine<String, String> {
    String text = "";
    boolean isCorrected;
    Runnable onLong = () -> {};
    final Timers<String> timers = new Timers<>();

    @Override
    public String apply(String command, Moment at) {
      for (var due = timers.pollDue(at); due.isPresent(); due = timers.pollDue(at)) {
        if (due.get().equals("@bad")) {
          throw new IllegalStateException("the hold is gone");
        }
      }
      if (command.startsWith("~")) {
        onLong.run();
        return "";
      }
      text += command;
      if (command.startsWith("@")) {
        timers.schedule(command, at.timeMillis());
      } else if (command.equals("large")) {
        throw new IllegalStateException(new OutOfMemoryError("Java heap space"));
      } else if (command.startsWith("!") && !isCorrected) {
        throw new ArithmeticException("/ by zero");
      }
      return "";
    }

    @Override
    public void onTime(Moment at) {
      if (text.endsWith("timer")) {
        throw new IllegalStateException("no such job");
      }
    }

    @Override
    public Snapshot snapshot() {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      return out -> out.write(bytes);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** A store that outlives its process, and writes before the end of the slot. */
  private static final class HastyStore extends Text implements DiskState {
    private final Map<String, String> disk;

    HastyStore(Map<String, String> disk) {
      this.disk = disk;
      text = disk.getOrDefault("text", "");
    }

    @Override
    public String apply(String command, Moment at) {
      disk.put("text", text + command);
      return super.apply(command, at);
    }

    @Override
    public Snapshot snapshot() {
      return Snapshot.NONE;
    }

    @Override
    public void restore(InputStream in) {}

    @Override
    public Optional<byte[]> open() {
      return Optional.ofNullable(disk.get("mark"))
          .map(it -> it.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public void endSlot(long slot, byte[] mark) {
      disk.put("mark", new String(mark, StandardCharsets.ISO_8859_1));
    }

    @Override
    public void linkInto(Path directory) throws IOException {
      if (disk.containsKey("fails")) {
        throw new IOException("no links");
      }
      Files.writeString(directory.resolve("text"), text);
    }

    @Override
    public void restoreFrom(Path directory) throws IOException {
      Path file = directory.resolve("text");
      text = Files.exists(file) ? Files.readString(file) : "";
      disk.put("text", text);
    }
  }

  private static final class Cluster<C, R> {
    final DrivenCluster<C, R> nodes;
    final IntFunction<StateMachine<C, R>> machines;
    final int[] founders;
    final Codec<C> codec;
    Consumer<PaxosNode.Builder<C, R>> setUp = builder -> {};
    boolean keepsPower;

    Cluster(int size, Codec<C> codec, IntFunction<StateMachine<C, R>> machines) {
      this.nodes = new DrivenCluster<>(size);
      this.codec = codec;
      this.machines = machines;
      this.founders = IntStream.rangeClosed(1, size).toArray();
    }

    void found() {
      restart("", founders);
      for (int id : founders) {
        await(() -> node(id).details().members().versions().level() == Versions.NEWEST_LEVEL);
        await(() -> node(id).details().leader().isPresent());
      }
    }

    PaxosNode<C, R> node(int id) {
      return nodes.node(id);
    }

    void restart(String setting, int... ids) {
      for (int id : ids) {
        if (keepsPower) {
          nodes.kill(id);
        } else {
          nodes.cutPower(id);
        }
        StateMachine<C, R> machine = machines.apply(id);
        PaxosNode.Builder<C, R> builder = PaxosNode.builder(machine, codec).skipCommands(setting);
        if (machine instanceof DiskState store) {
          builder.diskState(store);
        }
        setUp.accept(builder.config(SlowTicks.config(0)));
        nodes.start(id, builder);
      }
    }

    void await(BooleanSupplier condition) {
      for (int tick = 0; tick < 2000 && !condition.getAsBoolean(); tick++) {
        nodes.advance(SlowTicks.TICK);
      }
      assertThat(condition.getAsBoolean()).as("the awaited condition").isTrue();
    }

    <T> CompletableFuture<T> done(CompletableFuture<T> future) {
      await(future::isDone);
      return future;
    }

    CompletableFuture<R> send(int id, C command) {
      return node(id).propose(command);
    }

    R write(C command) {
      return done(send(1, command)).join();
    }

    <T> T read(int id, Function<Moment, T> query) {
      return done(node(id).read(Consistency.LINEARIZABLE, query)).join();
    }

    void add(Consumer<MembershipEdit> edit) {
      done(node(1).changeMembers(edit)).join();
    }

    /** Proposes commands in one batch, and returns the error with which node 1 stops. */
    String stopWith(List<C> commands) {
      for (C command : commands) {
        var _ = node(1).urgent().propose(command); // admission would hold some back
      }
      return failure(1);
    }

    String failure(int id) {
      await(() -> node(id).details().failure().isPresent());
      return node(id).details().failure().orElseThrow();
    }
  }

  private Text text(int id) {
    texts.put(id, new Text());
    texts.get(id).isCorrected = corrected.contains(id);
    return texts.get(id);
  }

  private String textOf(Cluster<?, ?> in, int id) {
    return in.read(id, at -> texts.get(id).text);
  }

  private static String settingIn(String error) {
    Matcher setting = Pattern.compile("skip-commands=(\\S+)").matcher(error);
    assertThat(setting.find()).as(error).isTrue();
    return setting.group(1);
  }

  private static String nameIn(String error) {
    assertThat(error).doesNotContain("skip-commands=");
    assertThat(error).containsSubsequence("then restart the node", "irreversible", "its name, ");
    Matcher name = Pattern.compile("its name, (\\S+),").matcher(error);
    assertThat(name.find()).as(error).isTrue();
    return name.group(1);
  }

  private List<String> warningsOf(int id) {
    return cluster.node(id).details().warnings().stream().map(NodeWarning::code).toList();
  }

  /** Founds the cluster, and has it acknowledge "a", "!" and "b". Returns the error of node 3. */
  private String stopOnlyTheThird() {
    corrected.addAll(List.of(1, 2));
    cluster.found();
    cluster.nodes.driver().elect(1);
    cluster.write("a");
    cluster.write("!");
    String error = cluster.failure(3);
    cluster.write("b");
    cluster.nodes.advance(Duration.ofSeconds(1));
    return error;
  }

  private static @Nullable String codeOf(CompletableFuture<?> future) {
    return future.handle((it, e) -> e instanceof PaxosException coded ? coded.code() : null).join();
  }

  @ParameterizedTest
  @ValueSource(strings = {"!", "?"})
  void areLeftOutOfTheirBatchAlsoAfterTheSettingIsGone(String bad) {
    cluster.found();
    String setting = settingIn(cluster.stopWith(List.of("a", bad, "b")));

    cluster.restart(setting, 1, 2, 3);
    assertThat(List.of(1, 2, 3)).allMatch(id -> textOf(cluster, id).equals("ab"));
    cluster.restart("", 1, 2, 3);
    cluster.write("c");

    assertThat(List.of(1, 2, 3)).allMatch(id -> textOf(cluster, id).equals("abc"));
  }

  @Test
  void areNamedOneAfterTheOtherInOneSetting() {
    cluster.found();
    String first = settingIn(cluster.stopWith(List.of("!1", "a", "?2", "b")));
    cluster.restart(first, 1, 2, 3);
    String both = settingIn(cluster.failure(1));

    cluster.restart(both, 1, 2, 3);

    assertThat(both).startsWith(first + ",");
    assertThat(textOf(cluster, 3)).isEqualTo("ab");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void areAllNamedAfterOneRestartAndNoOtherCommandIs(boolean hasStore) {
    Map<Integer, Map<String, String>> disks = new HashMap<>();
    Cluster<String, String> many =
        new Cluster<>(
            3,
            CODEC,
            id -> {
              disks.putIfAbsent(id, new HashMap<>());
              texts.put(id, hasStore ? new HastyStore(disks.get(id)) : new Text());
              return texts.get(id);
            });
    many.found();
    List<String> commands = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      commands.addAll(List.of("!" + i, "a", "?" + i, "b"));
    }
    many.restart(settingIn(many.stopWith(commands)), 1, 2, 3);
    String error = many.failure(1);

    many.restart(settingIn(error), 1, 2, 3);

    assertThat(CommandName.parseAll(settingIn(error))).hasSize(12);
    assertThat(error)
        .contains("10 later commands")
        .containsPattern("!5 \\(2 bytes\\) at slot \\d+ with ArithmeticException");
    assertThat(List.of(1, 2, 3)).allMatch(id -> textOf(many, id).equals("ab".repeat(6)));
  }

  @Test
  void leaveNoTraceOfATrialInAStoreIfACorrectionIsDeployedInstead() {
    Map<String, String> disk = new HashMap<>();
    Cluster<String, String> alone =
        new Cluster<>(
            1,
            CODEC,
            id -> {
              HastyStore store = new HastyStore(disk);
              store.isCorrected = corrected.contains(id);
              return store;
            });
    alone.found();
    String first = alone.stopWith(List.of("!1", "a", "!2", "b", "!3", "c"));
    alone.restart(settingIn(first), 1);
    assertThat(CommandName.parseAll(settingIn(alone.failure(1)))).hasSize(3);

    corrected.add(1);
    alone.restart("", 1);
    alone.write("d");

    assertThat(first).contains("No member has applied this command");
    assertThat(disk).containsEntry("text", "!1a!2b!3cd");
  }

  @Test
  void doNotIncludeTheCommandAtWhichATimerThrowsInATrial() {
    cluster.found();
    cluster.restart(settingIn(cluster.stopWith(List.of("!1", "!2", "@bad", "a"))), 1, 2, 3);

    assertThat(CommandName.parseAll(settingIn(cluster.failure(1)))).hasSize(2);
  }

  @Test
  void needTheAcceptanceOfTheLossIfAnEarlierReleaseHasAppliedThem() {
    corrected.addAll(List.of(1, 2, 3));
    cluster.found();
    List.of("a", "!", "b").forEach(cluster::write);
    cluster.nodes.advance(Duration.ofSeconds(1));
    cluster.keepsPower = true;
    corrected.clear();

    cluster.restart("", 1, 2, 3);
    String name = nameIn(cluster.failure(1));
    cluster.restart(name, 1, 2, 3);
    for (int id = 1; id <= 3; id++) {
      assertThat(cluster.failure(id)).contains("has applied this command", "previous release");
      assertThat(nameIn(cluster.failure(id))).isEqualTo(name);
    }
    cluster.restart(name + "-accept-loss", 1, 2, 3);

    assertThat(List.of(1, 2, 3)).allMatch(id -> textOf(cluster, id).equals("ab"));
  }

  @Test
  void acceptALossAlsoIfTheReplayOutlastsTheElection() {
    corrected.addAll(List.of(1, 2, 3));
    cluster.found();
    for (int i = 0; i < 12; i++) {
      cluster.write("~".repeat(500_000));
    }
    for (String command : List.of("a", "!", "b")) {
      cluster.write(command);
      cluster.nodes.advance(Duration.ofSeconds(2));
    }
    cluster.keepsPower = true;
    corrected.clear();
    cluster.restart("", 1, 2, 3);
    String name = nameIn(cluster.failure(1));
    List.of(2, 3).forEach(cluster::failure);

    cluster.restart(name + "-accept-loss", 1, 2, 3);
    for (int id : cluster.founders) {
      texts.get(id).onLong = () -> cluster.nodes.process(id).holdStateMachine(true);
    }
    cluster.nodes.advance(SlowTicks.config(0).electionTimeout().multipliedBy(4));
    for (int id : cluster.founders) {
      assertThat(texts.get(id).text).as("the replay is under way").isEmpty();
      texts.get(id).onLong = () -> {};
      cluster.nodes.process(id).holdStateMachine(false);
    }

    assertThat(List.of(1, 2, 3)).allMatch(id -> textOf(cluster, id).equals("ab"));
  }

  @Test
  void areNotOfferedForAnAcknowledgedCommandInTheSlotOfABadOne() {
    corrected.addAll(List.of(1, 2, 3));
    cluster.found();
    CompletableFuture<String> acknowledged = cluster.send(1, "!");
    cluster.stopWith(List.of("?"));
    assertThat(acknowledged).isCompletedWithValue("");

    corrected.clear();
    cluster.restart("", 1, 2, 3);

    assertThat(cluster.failure(1)).contains("/ by zero").doesNotContain("skip-commands=");
  }

  @ParameterizedTest
  @CsvSource({"!, First fix the state machine", "?, First change decode()"})
  void areAdvisedAfterTheFixAndCalledIrreversible(String bad, String fix) {
    cluster.found();

    String error = cluster.stopWith(List.of(bad));

    assertThat(error).containsSubsequence(fix, "last resort", "irreversible", "skip-commands=");
    assertThat(error.substring(0, error.indexOf(fix))).doesNotContain("skip", "release");
    assertThat(error.substring(error.indexOf("last resort"))).doesNotContain("restart the node");
  }

  @Test
  void areOfferedAfterAWarningIfTheMarkIsLost() {
    corrected.addAll(List.of(1, 2, 3));
    cluster.found();
    List.of("!", "b").forEach(cluster::write);
    cluster.nodes.advance(Duration.ofSeconds(1));
    corrected.clear();

    for (int restarts = 0; restarts < 2; restarts++) {
      cluster.restart("", 1, 2, 3);

      assertThat(cluster.failure(1))
          .containsSubsequence(
              "/ by zero",
              "It cannot be known whether this node before its restart",
              "previous release",
              "skip-commands=");
    }
  }

  @Test
  void areRefusedByAMemberThatHearsThatTheOthersHaveAppliedThem() {
    String error = stopOnlyTheThird();

    cluster.restart(settingIn(error), 3);

    assertThat(error)
        .containsSubsequence("/ by zero", "It cannot be known whether another member", "skip");
    assertThat(nameIn(cluster.failure(3))).isEqualTo(settingIn(error));
    assertThat(cluster.node(3).details().snapshotSlot()).isZero();
    corrected.add(3);
    cluster.restart("", 3);
    assertThat(textOf(cluster, 3)).isEqualTo("a!b");
  }

  @Test
  void waitForAMemberThatIsRestartedLate() {
    corrected.add(1);
    cluster.found();
    cluster.nodes.driver().elect(1);
    cluster.write("!");
    String setting = settingIn(cluster.failure(2));
    cluster.failure(3);
    cluster.nodes.advance(Duration.ofSeconds(1));
    cluster.nodes.kill(1);
    corrected.clear();
    cluster.keepsPower = true;

    cluster.restart(setting, 2, 3);
    cluster.nodes.advance(SlowTicks.config(0).electionTimeout().multipliedBy(20));
    cluster.restart(setting, 1);

    assertThat(nameIn(cluster.failure(2))).isEqualTo(setting);
    assertThat(nameIn(cluster.failure(3))).isEqualTo(setting);
  }

  private void restartAllUnder(int leader, String setting) {
    cluster.keepsPower = true;
    cluster.restart(setting, leader);
    PaxosConfig usual = SlowTicks.config(0);
    Settings patient =
        Settings.of(Map.of("election-timeout", usual.electionTimeout().toMillis() * 3 + "ms"));
    cluster.setUp = builder -> builder.config(usual.with(patient));
    cluster.restart(setting, IntStream.of(1, 2, 3).filter(id -> id != leader).toArray());
  }

  /** The member that knows of the command now has a release that stops at it. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void areRefusedByAllIfTheOnlyMemberThatHasAppliedThemThrowsNow(int leader) {
    corrected.add(1);
    cluster.found();
    cluster.nodes.driver().elect(1);
    cluster.write("!");
    String setting = settingIn(cluster.failure(2));
    cluster.failure(3);
    cluster.nodes.advance(Duration.ofSeconds(1));
    corrected.clear();

    restartAllUnder(leader, setting);

    for (int id = 1; id <= 3; id++) {
      assertThat(nameIn(cluster.failure(id))).isEqualTo(setting);
    }
    corrected.addAll(List.of(1, 2, 3));
    cluster.restart("", 1, 2, 3);
    assertThat(textOf(cluster, 2)).isEqualTo("!");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void areRefusedByAllIfOneMemberRemembersThemWhoeverLeads(int leader) {
    String setting = settingIn(stopOnlyTheThird());
    corrected.add(3);

    cluster.nodes.kill(1);
    cluster.nodes.cutPower(2); // which loses its mark
    restartAllUnder(leader, setting);

    for (int id = 1; id <= 3; id++) {
      assertThat(textOf(cluster, id)).isEqualTo("a!b");
      assertThat(warningsOf(id)).contains(NodeWarning.SKIP_REFUSED);
    }
  }

  @Test
  void areNotOfferedByALaggingMemberThatKnowsThatAPeerHasGotPastThem() {
    corrected.addAll(List.of(1, 2));
    cluster.found();
    cluster.nodes.driver().elect(1);
    cluster.nodes.kill(3);
    cluster.write("!");
    cluster.nodes.advance(SlowTicks.config(0).electionTimeout().multipliedBy(2));

    for (int restarts = 0; restarts < 2; restarts++) {
      cluster.restart("", 3);

      assertThat(cluster.failure(3))
          .contains("A peer has got past this command")
          .doesNotContain("skip-commands=");
    }
  }

  @Test
  void areSkippedByALateMemberAlthoughItsPeersHaveGotPastThem() {
    cluster.found();
    String setting = settingIn(cluster.stopWith(List.of("!")));
    cluster.failure(3);
    cluster.restart(setting, 1, 2);
    cluster.write("a");

    cluster.restart(setting, 3);

    assertThat(textOf(cluster, 3)).isEqualTo("a");
    assertThat(warningsOf(3)).doesNotContain(NodeWarning.SKIP_REFUSED);
  }

  @ParameterizedTest
  @CsvSource({"@bad, a, A timer was firing", "a, large, lacks memory"})
  void areNotOfferedIfSomethingElseIsTheLikelyCause(String first, String second, String cause) {
    cluster.found();
    cluster.write(first);

    assertThat(cluster.stopWith(List.of(second))).contains(cause).doesNotContain("skip-commands=");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void areOfferedAfterATimerThatHasEnded(boolean isInSameCommand) {
    cluster.found();
    cluster.write("@good");

    String error = cluster.stopWith(isInSameCommand ? List.of("!") : List.of("a", "!"));

    assertThat(error).contains("skip-commands=");
    assertThat(error.contains("A timer has fired")).isEqualTo(isInSameCommand);
  }

  @Test
  void areNotFoundByAWrongNameOrOneOfAnotherCluster() {
    Cluster<String, String> other = new Cluster<>(3, CODEC, id -> new Text());
    other.found();
    other.write("x");
    String foreign = settingIn(other.stopWith(List.of("!")));
    cluster.found();
    cluster.write("a");
    String right = settingIn(cluster.stopWith(List.of("!")));
    CommandName name = CommandName.parseAll(right).get(0);
    assertThat(CommandName.parseAll(foreign).get(0).slot()).isEqualTo(name.slot());

    for (Object wrong :
        List.of(
            foreign,
            new CommandName(name.slot(), name.fingerprint() ^ 1),
            new CommandName(name.slot() - 1, name.fingerprint()))) {
      cluster.restart(wrong.toString(), 1, 2, 3);

      assertThat(cluster.failure(1)).contains("The present setting does not name it");
      assertThat(settingIn(cluster.failure(1))).isEqualTo(right);
      assertThat(texts.get(1).text).isEqualTo("a!");
    }
  }

  @Test
  void doNotCoverTheSameBytesLaterIfTheSettingStays() {
    cluster.found();
    String old = settingIn(cluster.stopWith(List.of("!")));
    cluster.restart(old, 1, 2, 3);
    cluster.write("a");

    assertThat(settingIn(cluster.stopWith(List.of("!")))).startsWith(old + ",");
  }

  @Test
  void stopAMemberWithoutTheSettingAgainWhileTheOthersServe() {
    cluster.found();
    String setting = settingIn(cluster.stopWith(List.of("!")));
    cluster.restart("", 1, 2, 3);
    List.of(1, 2, 3).forEach(cluster::failure);
    cluster.restart(setting, 1, 2);
    cluster.write("a");

    cluster.restart("", 3);
    cluster.await(
        () -> cluster.node(3).details().failure().isPresent() || texts.get(3).text.equals("a"));
    cluster
        .node(3)
        .details()
        .failure()
        .ifPresent(it -> assertThat(settingIn(it)).isEqualTo(setting));
    cluster.restart(setting, 3);

    assertThat(textOf(cluster, 3)).isEqualTo("a");
  }

  @Test
  void needNoSettingOnAnAbsentOrNewMemberBesideAWitness() {
    Cluster<String, String> with =
        new Cluster<>(3, CODEC, id -> id == 4 ? new NoStateMachine<>() : text(id));
    with.found();
    with.restart("", 4);
    with.add(it -> it.addWitness(4, "memory:4"));
    with.nodes.cutPower(3);
    String setting = settingIn(with.stopWith(List.of("a", "!")));
    with.restart(setting, 1, 2, 4);
    with.write("b");
    with.await(() -> with.node(4).details().snapshotSlot() > 0);

    with.restart("", 3, 5);
    with.add(it -> it.add(5, "memory:5"));

    assertThat(textOf(with, 3)).isEqualTo("ab");
    assertThat(textOf(with, 5)).isEqualTo("ab");
  }

  @Test
  void exposeAMemberThatHasAppliedOneAlthoughAllResultsAreEqual() {
    cluster.found();
    texts.get(3).isCorrected = true;
    long before = cluster.node(3).details().appliedSlot();
    String setting = settingIn(cluster.stopWith(List.of("!")));
    cluster.await(() -> cluster.node(3).details().appliedSlot() > before);
    cluster.nodes.isolate(3); // Nobody would skip a command that it reports as applied.
    cluster.restart(setting, 1, 2);
    cluster.write("a");
    cluster.nodes.network().healAll();
    String stop = "";

    try {
      for (int i = 0; i < 3 * StateHash.EVERY_SLOTS; i++) {
        cluster.write("a");
      }
      stop = cluster.failure(3);
    } catch (SafetyViolation e) { // a node without threads passes it on
      stop = String.valueOf(e.getMessage());
    }

    assertThat(stop)
        .containsSubsequence(
            "the state of node 3", "only some members have skipped a command", "go back");
  }

  @ParameterizedTest
  @ValueSource(strings = {"!", "?"})
  void areRefusedToEveryRetryOfTheirSession(String bad) {
    var service = service();
    SessionId session = open(service);
    service.write(exec(session, 1, 0, "a"));
    String error = service.stopWith(List.of(exec(session, 2, 0, bad), exec(session, 2, 0, bad)));
    service.restart(settingIn(error), 1, 2, 3);

    assertThat(codeOf(service.done(service.send(2, exec(session, 2, 1, bad)))))
        .isEqualTo(ErrorCodes.COMMAND_SKIPPED);
    service.restart("", 1, 2, 3);
    assertThat(codeOf(service.done(service.send(3, exec(session, 2, 1, bad)))))
        .isEqualTo(ErrorCodes.COMMAND_SKIPPED);
    assertThat(service.write(exec(session, 3, 2, "b")).reply())
        .isInstanceOf(SessionReply.Applied.class);
    assertThat(textOf(service, 1)).isEqualTo("ab");
  }

  @Test
  void areNotOfferedForATimer() {
    var service = service();
    SessionId session = open(service);
    service.write(exec(session, 1, 0, "timer"));

    assertThat(service.stopWith(List.of(exec(session, 1, 0, "timer"))))
        .contains("onTime() threw", "no such job", "No setting helps")
        .doesNotContain("skip-commands");
  }

  @Test
  void areSaidNotToHelpIfTheCommandOfAWakeUpThrows() {
    cluster.setUp = builder -> builder.wakeUp(() -> Long.MAX_VALUE, "!tick");
    cluster.found();

    String ofClient = cluster.stopWith(List.of("!", "!tick"));
    cluster.restart(settingIn(ofClient), 1, 2, 3);

    assertThat(ofClient).doesNotContain("no skip helps");
    assertThat(cluster.failure(1))
        .contains("!tick", "If a timer has thrown, no skip helps")
        .doesNotContain("skip-commands=");
  }

  @Test
  void areShownByTheirCodecOnOneShortLine() {
    var service = service();
    cluster.found();

    assertThat(service.stopWith(List.of(exec(open(service), 1, 0, "!login:hunter2"))))
        .contains("sequence 1 of session", "!login:***", "/ by zero")
        .doesNotContain("hunter2");
    assertThat(cluster.stopWith(List.of("!\r\n skip-commands=1-" + "0".repeat(100_000))))
        .hasSizeLessThan(1400)
        .containsSubsequence("rolled back, run the newer release", "skip-commands=")
        .containsOnlyOnce("skip-commands=")
        .doesNotContain("\n", "\r");
  }

  @Test
  void failForAProposerThatLearnsOfTheSkipFromASnapshot() {
    cluster.found();
    int leader = cluster.node(1).details().leader().orElseThrow().value();
    int proposer = leader % 3 + 1;
    int third = proposer % 3 + 1;
    cluster.nodes.disk(leader).stallSyncs();
    cluster.nodes.disk(third).stallSyncs();
    cluster.nodes.disk(proposer).stallSyncs();
    CompletableFuture<String> result = cluster.send(proposer, "!");
    cluster.nodes.advance(SlowTicks.TICK);
    cluster.nodes.isolate(proposer);
    List.of(1, 2, 3).forEach(id -> cluster.nodes.disk(id).resumeSyncs());
    cluster.restart(settingIn(cluster.failure(leader)), leader, third);
    cluster.done(cluster.send(leader, "a")).join();
    assertThat(textOf(cluster, third)).isEqualTo("a");

    cluster.nodes.network().healAll();

    assertThat(codeOf(cluster.done(result)))
        .isEqualTo(ErrorCodes.COMMAND_SKIPPED)
        .isNotEqualTo(ErrorCodes.RESULT_LOST);
  }

  @Test
  void leaveNothingInAStoreAndNeedTheSettingUntilASnapshotSucceeds() {
    Map<String, String> disk = new HashMap<>();
    Cluster<String, String> alone = new Cluster<>(1, CODEC, id -> new HastyStore(disk));
    alone.found();
    alone.write("a");
    String setting = settingIn(alone.stopWith(List.of("b", "!")));
    disk.put("fails", "");

    alone.restart(setting, 1);
    alone.write("c");
    assertThat(disk).containsEntry("text", "abc");
    alone.restart("", 1);
    assertThat(settingIn(alone.failure(1))).isEqualTo(setting);
    disk.remove("fails");
    alone.restart(setting, 1);
    alone.write("d");
    alone.restart("", 1);
    alone.write("e");

    assertThat(disk).containsEntry("text", "abcde");
  }

  @Test
  void haveNamesInAnyCaseAndAsAListButNotShortened() {
    String name = "7-00000000000000aB";
    Settings list = Settings.of(Map.of("skipCommands[0]", name, "skipCommands[1]", " 1" + name));

    assertThat(list.get("skip-commands", CommandName::parseAll))
        .contains(List.of(new CommandName(7, 0xab), new CommandName(17, 0xab)));
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                PaxosNode.builder(new Text(), CODEC)
                    .settings(Settings.of(Map.of("PAXOS_SKIP_COMMANDS", "7-00ab"), "paxos")))
        .withMessageContainingAll("PAXOS_SKIP_COMMANDS", "copy the value from the error");
  }

  private Cluster<SessionRequest<String>, SessionResponse<String>> service() {
    Cluster<SessionRequest<String>, SessionResponse<String>> service =
        new Cluster<>(
            3,
            SessionRequest.codec(CODEC),
            id -> new OwningSessions<>(text(id), Codec.strings(), SessionLimits.defaults()));
    service.found();
    return service;
  }

  private static SessionId open(Cluster<SessionRequest<String>, SessionResponse<String>> service) {
    SessionRequest<String> open = SessionRequest.of(7, new SessionCommand.Open<>(60_000));
    return ((SessionReply.Opened<String>) service.write(open).reply()).session();
  }

  private static SessionRequest<String> exec(
      SessionId session, long sequence, long acknowledged, String command) {
    return SessionRequest.of(
        7, new SessionCommand.Exec<>(session, sequence, acknowledged, command));
  }
}
