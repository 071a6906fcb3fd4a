package io.github.multipaxos.commit.participant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.coordination.machine.CoordinationMachine;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.session.OwningSessions;
import io.github.multipaxos.session.OwningStateMachine;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionLimits;
import io.github.multipaxos.session.SessionMachine;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts each kind of state machine on the data of each other. Only this module sees them all. */
class OtherKindTest {

  private static final SessionLimits LIMITS = SessionLimits.defaults();
  private static final Codec<Long> LONGS = Codec.longs();
  private static final String DIRECTORY = "data directory";
  private static final String OTHER_KIND = "the data is of another kind of state machine";

  /** Reads a number from whatever it is given, as does its codec. */
  private static final class Sum<C> implements Participant<C, Long>, OwningStateMachine<C, Long> {
    private long sum;

    @Override
    public Long apply(C command, Moment at) {
      return sum += command instanceof Long number ? number : 1;
    }

    @Override
    public Vote prepare(C command, Moment at) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void commit(C command, Moment at) {}

    @Override
    public void rollback(C command, Moment at) {}

    @Override
    public Snapshot snapshot() {
      long copy = sum;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      sum = new DataInputStream(new BufferedInputStream(in)).readLong();
    }
  }

  /** A wrapper of the application, which hides the kind of what it wraps. */
  private record Around<C, R>(StateMachine<C, R> machine) implements OwningStateMachine<C, R> {
    @Override
    public R apply(C command, Moment at) {
      return machine.apply(command, at);
    }

    @Override
    public Snapshot snapshot() {
      return machine.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      machine.restore(in);
    }

    @Override
    public StateMachine<?, ?> innermost() {
      return machine.innermost();
    }
  }

  record Kind(String name, Supplier<StateMachine<?, ?>> machine, Codec<?> codec, Object command) {

    /** Returns a kind that has the same data, but records none and states none. */
    Kind hidden() {
      return new Kind("", () -> new Around<>(machine.get()), codec, command);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static final Kind PLAIN = plain(LONGS, -7L);
  private static final Kind TEXT = plain(Codec.strings(), "seven");
  private static final Kind SESSIONS = sessions(LONGS, 7L);
  private static final Kind OWNING = owning(Sum::new, LONGS, LONGS, 7L);
  private static final Kind PARTICIPANT =
      new Kind(
          "a ParticipantMachine",
          () -> new ParticipantMachine<>(new Sum<>(), LONGS),
          ParticipantCommand.codec(LONGS),
          ParticipantCommand.of(7L));
  private static final Kind OWNING_PARTICIPANT = aroundParticipant(it -> it);

  private DrivenCluster<Object, Object> cluster = new DrivenCluster<>(1);

  private static <C> Kind plain(Codec<C> codec, C command) {
    return new Kind("a plain StateMachine", Sum::new, codec, command);
  }

  private static Kind plain(Supplier<StateMachine<?, ?>> machine) {
    return new Kind(PLAIN.name, machine, LONGS, 7L);
  }

  private static Kind aroundParticipant(
      UnaryOperator<OwningStateMachine<ParticipantCommand<Long>, ParticipantReply<Long>>> between) {
    Kind kind =
        owning(
            () -> between.apply(new ParticipantMachine<>(new Sum<Long>(), LONGS)),
            ParticipantCommand.codec(LONGS),
            ParticipantReply.codec(LONGS),
            ParticipantCommand.of(7L));
    return new Kind(
        kind.name + " around a ParticipantMachine", kind.machine, kind.codec, kind.command);
  }

  private static <C> Kind sessions(Codec<C> codec, C command) {
    return new Kind(
        "a SessionMachine",
        () -> new SessionMachine<>(new Sum<C>(), LONGS, LIMITS),
        SessionCommand.codec(codec),
        new SessionCommand.Plain<>(command));
  }

  private static <C, R> Kind owning(
      Supplier<OwningStateMachine<C, R>> machine, Codec<C> commands, Codec<R> results, C command) {
    return new Kind(
        "OwningSessions (a RecordMachine, a ServiceMachine or Coordination)",
        () -> new OwningSessions<>(machine.get(), results, LIMITS),
        SessionRequest.codec(commands),
        SessionRequest.of(0, new SessionCommand.Plain<>(command)));
  }

  static List<Arguments> pairs() {
    List<Arguments> pairs = new ArrayList<>();
    List<Kind> kinds = List.of(PLAIN, SESSIONS, OWNING, PARTICIPANT, OWNING_PARTICIPANT);
    for (Kind data : kinds) {
      for (Kind started : kinds) {
        if (!data.equals(started)) {
          pairs.add(Arguments.of(data, started, "log"));
          pairs.add(Arguments.of(data, started, "snapshot"));
        }
      }
    }
    pairs.add(Arguments.of(OWNING, TEXT, "log"));
    pairs.add(Arguments.of(SESSIONS, TEXT, "log"));
    return pairs;
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void refusesTheStartAndLeavesTheDataToTheRightKind(Kind data, Kind started, String place) {
    write(data, place);
    cluster.kill(1);
    if (place.equals("snapshot")) {
      restart(data.hidden()); // now only the snapshot has the kind, as after a restore
    }

    Throwable refusal = catchThrowable(() -> start(1, started));

    assertSays(refusal.getMessage(), place.equals("log") ? DIRECTORY : place, data, started);
    start(1, data);
    assertThat(cluster.node(1).propose(data.command).join().toString()).contains("14");
  }

  @ParameterizedTest
  @MethodSource("pairs")
  @Tag("full")
  void refusesANewMemberBeforeItProposes(Kind data, Kind started, String place) {
    write(data, place);
    start(3, started);
    var early = cluster.node(3).propose(started.command);

    var _ = cluster.node(1).changeMembers(to -> to.addLearner(3, "memory:3"));
    cluster.advance(Duration.ofMinutes(1));

    assertThat(early).isCompletedExceptionally();
    assertRefuses(3, 1, data, started);
    cluster.kill(3);
    start(3, data);
    cluster.advance(Duration.ofSeconds(2));
    assertThat(cluster.node(3).propose(data.command).join().toString()).contains("14");
  }

  @Test
  void ignoresANewMemberWhoseMessagesAWitnessRelays() {
    write(SESSIONS, "log");
    cluster.start(2, PaxosNode.witness());
    cluster.node(1).changeMembers(to -> to.addWitness(2, "memory:2")).join();
    start(3, PLAIN);
    var _ = cluster.node(1).changeMembers(to -> to.addLearner(3, "memory:3"));
    var early = cluster.node(3).propose(PLAIN.command);

    cluster.advance(Duration.ofMinutes(1));

    assertThat(early).isCompletedExceptionally();
    assertRefuses(3, 1, SESSIONS, PLAIN);
    assertThat(cluster.node(1).propose(SESSIONS.command).join().toString()).contains("14");
  }

  @Test
  void foundsAClusterOnlyWhenTheFirstMembersHaveOneKind() {
    cluster = new DrivenCluster<>(3);
    start(1, SESSIONS);
    start(2, SESSIONS);
    start(3, PLAIN);
    var early = cluster.node(3).propose(PLAIN.command);

    cluster.advance(Duration.ofMinutes(1));

    assertThat(early).isCompletedExceptionally();
    assertRefuses(3, 1, SESSIONS, PLAIN);
    cluster.kill(3);
    start(3, SESSIONS);
    assertThat(cluster.node(3).propose(SESSIONS.command).join().toString()).contains("7");
  }

  @Test
  void trustsAPeerThatStatesNoKind() {
    write(SESSIONS.hidden(), "snapshot");
    start(3, SESSIONS);

    cluster.node(1).changeMembers(to -> to.addLearner(3, "memory:3")).join();

    assertThat(cluster.node(3).propose(SESSIONS.command).join().toString()).contains("14");
  }

  @Test
  void letsANewMemberOfTheRightKindProposeEarlyToAnEmptyCluster() {
    start(1, PLAIN);
    cluster.node(1).whenReady().join();
    start(3, PLAIN);
    var early = cluster.node(3).propose(3L);

    cluster.node(1).changeMembers(to -> to.addLearner(3, "memory:3")).join();

    assertThat(early.join()).isEqualTo(3L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"log", "snapshot"})
  void trustsDataWithoutAKindOnce(String place) {
    write(SESSIONS.hidden(), place);
    cluster.kill(1);

    restart(SESSIONS);

    assertSays(catchThrowable(() -> start(1, PLAIN)).getMessage(), DIRECTORY, SESSIONS, PLAIN);
  }

  @Test
  void recordsNoKindBeforeTheFirstCommand() {
    restart(PLAIN);

    start(1, SESSIONS);

    assertThat(cluster.node(1).propose(SESSIONS.command).join().toString()).contains("7");
  }

  @Test
  void recordsNoKindOfAMachineThatReadsOnlyTheBeginningOfTheLog() {
    Kind data = plain(Codec.bytes(), new byte[] {1, 0, 5});
    write(data.hidden(), "log");
    cluster.node(1).propose(new byte[] {9}).join();
    cluster.kill(1);
    start(1, sessions(Codec.bytes(), new byte[0]));
    cluster.advance(Duration.ofSeconds(2));
    assertThat(cluster.node(1).details().failure().orElseThrow()).contains("could not decode");
    cluster.kill(1);

    start(1, data);

    assertThat(cluster.node(1).propose(data.command).join()).isEqualTo(3L);
  }

  @Test
  void knowsTheKindUpToAWrapperOfTheApplication() {
    Kind partlyKnown = aroundParticipant(Around::new);
    write(OWNING_PARTICIPANT, "log");
    cluster.kill(1);

    restart(partlyKnown);

    assertThat(catchThrowable(() -> start(1, PLAIN)))
        .hasMessageContaining(OWNING.name + " around a wrapper of the application, but");
    start(1, OWNING_PARTICIPANT);
    assertThat(cluster.node(1).propose(partlyKnown.command).join().toString()).contains("14");
  }

  /** Both are of one kind, so only the state machine and its codec can tell. */
  @ParameterizedTest
  @ValueSource(strings = {"log", "snapshot"})
  void stopsCoordinationOnTheSessionsOfAnotherMachine(String place) {
    write(OWNING, place);
    cluster.advance(Duration.ofSeconds(2));
    cluster.kill(1);
    var service = CoordinationService.SERVICE;
    Kind locks = owning(CoordinationMachine::new, service.requests(), service.replies(), null);

    Throwable refusal = catchThrowable(() -> start(1, locks));
    cluster.advance(Duration.ofSeconds(1));

    String message =
        refusal != null ? refusal.getMessage() : cluster.node(1).details().failure().get();
    if (place.equals("log")) {
      assertThat(message).contains("could not decode", "go back to", "refused unless you accept");
    } else {
      assertThat(message)
          .contains("another kind of state machine", "Coordination")
          .doesNotContain("skip", "format");
    }
  }

  @Test
  void keepsAPlainMachineThatDropsTheLastFieldOfASnapshotLikeThatOfSessions() {
    write(plain(() -> new Ids(true)), "log");
    for (long id = 1; id < 8; id++) {
      cluster.node(1).propose(id).join();
    }
    cluster.node(1).snapshot().join();
    cluster.kill(1);

    start(1, plain(() -> new Ids(false)));

    assertThat(cluster.node(1).propose(9L).join()).isEqualTo(9L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ff", "0101", "010000000000", "01010000000000007530"})
  void keepsAPlainMachineWhoseCommandsLookLikeThoseOfAWrapper(String hex) {
    byte[] command = HexFormat.of().parseHex(hex);
    Codec<byte[]> nextFormat =
        Codec.of(it -> ByteBuffer.allocate(9).put((byte) 2).array(), unread -> new byte[0]);
    write(plain(Codec.bytes(), command), "log");
    cluster.kill(1);

    start(1, plain(nextFormat, command));

    assertThat(cluster.node(1).propose(command).join()).isEqualTo(2L);
  }

  /** Format 1, type 2, two numbers, and a third that the next release drops. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsAMachineThatDropsTheLastFieldOfItsOwnFormat(boolean hasSessions) {
    byte[] command = HexFormat.of().parseHex("0102" + "00000007" + "00000009" + "0000000000000005");
    Codec<byte[]> shorter = Codec.of(it -> Arrays.copyOf(it, 10), Codec.bytes()::decode);
    Function<Codec<byte[]>, Kind> release =
        codec -> hasSessions ? sessions(codec, command) : plain(codec, command);
    write(release.apply(Codec.bytes()), "log");
    cluster.kill(1);

    Kind next = release.apply(shorter);
    start(1, next);

    assertThat(cluster.node(1).propose(next.command).join().toString()).contains("2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void letsAWrapperConvertTheSnapshotOfSessionsForAPlainMachine(boolean areOwning) {
    write(areOwning ? OWNING : SESSIONS, "snapshot");
    cluster.kill(1);
    Sum<Long> sum = new Sum<>();
    StateMachine<Long, Long> converting =
        new StateMachine<>() {
          @Override
          public Long apply(Long command, Moment at) {
            return sum.apply(command, at);
          }

          @Override
          public Snapshot snapshot() {
            return sum.snapshot();
          }

          @Override
          public void restore(InputStream in) throws IOException {
            StateMachine<?, ?> wrapper =
                areOwning
                    ? new OwningSessions<>(sum, LONGS, LIMITS)
                    : new SessionMachine<>(sum, LONGS, LIMITS);
            wrapper.restore(in);
          }
        };

    start(1, plain(() -> converting).hidden());
    cluster.node(1).propose(0L).join();
    cluster.node(1).snapshot().join();
    cluster.kill(1);
    start(1, PLAIN);

    assertThat(cluster.node(1).propose(7L).join()).isEqualTo(14L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void refusesAPlainMachineThatReadsLessThanTheMarkOfAWrapper(int stateBytes) {
    Kind small = plain(() -> new Flags(stateBytes));
    write(OWNING, "snapshot");
    cluster.kill(1);

    assertSays(catchThrowable(() -> start(1, small)).getMessage(), DIRECTORY, OWNING, small);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void keepsAPlainMachineWithASmallSnapshotOfItsOwn(int stateBytes) {
    Kind small = plain(() -> new Flags(stateBytes));
    write(small, "snapshot");
    cluster.kill(1);

    start(1, small);

    assertThat(cluster.node(1).propose(8L).join()).isEqualTo(8L);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 300})
  void refusesAPlainMachineThatTakesAnyBytes(int sessions) {
    Kind text = plain(() -> new Text(""));
    start(1, OWNING);
    for (int i = 0; i < sessions; i++) {
      cluster.node(1).propose(SessionRequest.of(i, new SessionCommand.Open<>(60_000))).join();
    }
    cluster.kill(1);
    write(OWNING, "snapshot");
    cluster.kill(1);

    assertSays(catchThrowable(() -> start(1, text)).getMessage(), DIRECTORY, OWNING, text);
  }

  @Test
  void keepsAPlainMachineWhoseStateBeginsWithTheMarkOfAWrapper() {
    String state = "OWN1 is the name that a user has given to the first entry";
    write(plain(() -> new Text(state)), "snapshot");
    cluster.kill(1);

    start(1, plain(() -> new Text("")));

    assertThat(cluster.node(1).propose(0L).join()).isEqualTo((long) state.length());
  }

  @Test
  void keepsAWrapperOfTheApplicationThatRestoresItsSessionsLater() {
    write(plain(() -> new Lazy()), "snapshot");
    cluster.kill(1);

    start(1, plain(() -> new Lazy()));

    assertThat(cluster.node(1).propose(7L).join()).isEqualTo(14L);
  }

  private static final class Lazy implements StateMachine<Long, Long> {
    private final Sum<Long> sum = new Sum<>();
    private final OwningSessions<Long, Long> sessions = new OwningSessions<>(sum, LONGS, LIMITS);
    private byte[] kept;

    @Override
    public Long apply(Long command, Moment at) {
      if (kept != null) {
        assertThatCode(() -> sessions.restore(new ByteArrayInputStream(kept)))
            .doesNotThrowAnyException();
        kept = null;
      }
      return sum.apply(command, at);
    }

    @Override
    public Snapshot snapshot() {
      byte[] unread = kept;
      return unread == null ? sessions.snapshot() : out -> out.write(unread);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      kept = in.readAllBytes();
    }
  }

  /** Its snapshot has the format 1, a time, a count, the ids and, in one release, a note. */
  private static final class Ids implements StateMachine<Long, Long> {
    private final boolean hasNote;
    private final List<Long> ids = new ArrayList<>();

    Ids(boolean hasNote) {
      this.hasNote = hasNote;
    }

    @Override
    public Long apply(Long id, Moment at) {
      ids.add(id);
      return (long) ids.size();
    }

    @Override
    public Snapshot snapshot() {
      List<Long> copy = List.copyOf(ids);
      return stream -> {
        DataOutputStream out = new DataOutputStream(stream);
        out.writeInt(1);
        out.writeLong(1_700_000_000_000L);
        out.writeLong(copy.size());
        for (long id : copy) {
          out.writeLong(id);
        }
        if (hasNote) {
          out.writeUTF("a note");
        }
      };
    }

    @Override
    public void restore(InputStream stream) throws IOException {
      DataInputStream in = new DataInputStream(stream);
      in.skipNBytes(Integer.BYTES + Long.BYTES);
      ids.clear();
      for (long left = in.readLong(); left > 0; left--) {
        ids.add(in.readLong());
      }
    }
  }

  private static final class Text implements StateMachine<Long, Long> {
    private byte[] bytes;

    Text(String initial) {
      bytes = initial.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Long apply(Long command, Moment at) {
      return (long) bytes.length;
    }

    @Override
    public Snapshot snapshot() {
      byte[] copy = bytes;
      return out -> out.write(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      bytes = in.readAllBytes();
    }
  }

  private record Flags(int bytes) implements StateMachine<Long, Long> {
    @Override
    public Long apply(Long command, Moment at) {
      return command;
    }

    @Override
    public Snapshot snapshot() {
      return out -> out.write(new byte[bytes]);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      new DataInputStream(in).readFully(new byte[bytes]);
    }
  }

  private void write(Kind kind, String place) {
    start(1, kind);
    cluster.node(1).propose(kind.command).join();
    if (place.equals("snapshot")) {
      cluster.node(1).snapshot().join();
      // The log is kept back to the older of two snapshots.
      cluster.node(1).changeMembers(to -> to.addLearner(2, "memory:2")).join();
      cluster.node(1).snapshot().join();
    }
  }

  @SuppressWarnings("unchecked") // each kind is given only its own commands
  private void start(int id, Kind kind) {
    cluster.start(
        id,
        PaxosNode.builder(
            (StateMachine<Object, Object>) kind.machine.get(), (Codec<Object>) kind.codec));
  }

  /** Runs node 1 until it has replayed its log, and kills it. */
  private void restart(Kind kind) {
    start(1, kind);
    cluster.node(1).whenReady().join();
    cluster.advance(Duration.ofSeconds(1));
    cluster.kill(1);
  }

  private void assertRefuses(int odd, int healthy, Kind data, Kind started) {
    assertThat(cluster.node(healthy).details().failure()).isEmpty();
    assertThat(cluster.node(odd).details().toString())
        .contains("runs another kind of state machine", "with " + data, "with " + started);
  }

  private static void assertSays(String message, String place, Kind data, Kind started) {
    assertThat(message)
        .contains(
            OTHER_KIND,
            "was written by " + data,
            "started with " + started,
            "Nothing is lost",
            "innermost()")
        .doesNotContain("skip", "format");
    assertThat(message).contains("the " + place + " was written");
  }
}
