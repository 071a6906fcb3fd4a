package io.github.multipaxos.node.state;

import static io.github.multipaxos.system.formats.Values.CLUSTER;
import static io.github.multipaxos.system.formats.Values.INCARNATION;
import static io.github.multipaxos.system.formats.Values.PLAIN;
import static io.github.multipaxos.system.formats.Values.TIME_MILLIS;
import static io.github.multipaxos.system.formats.Values.UPGRADED;
import static io.github.multipaxos.system.formats.Values.WITH_SETTINGS;
import static io.github.multipaxos.system.formats.Values.bytesOf;
import static io.github.multipaxos.system.formats.Values.pattern;
import static io.github.multipaxos.system.formats.Values.stopSign;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Backup;
import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.SkippedCommand;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.guard.ClusterNote;
import io.github.multipaxos.node.guard.Milestones;
import io.github.multipaxos.node.guard.RecordedKind;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.node.state.erase.ErasureNote;
import io.github.multipaxos.node.state.erase.Erasures;
import io.github.multipaxos.node.state.hash.AppliedResults;
import io.github.multipaxos.node.state.hash.ResultHash;
import io.github.multipaxos.node.state.hash.WideHashFormat;
import io.github.multipaxos.node.state.names.Announcement;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.names.ReleaseNames;
import io.github.multipaxos.node.state.skip.AppliedMark;
import io.github.multipaxos.node.state.skip.SlotCursor;
import io.github.multipaxos.protocol.step.GrantMark;
import io.github.multipaxos.system.formats.Concatenation;
import io.github.multipaxos.system.formats.Format;
import io.github.multipaxos.wrapper.CommandName;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What a node adds to the data of its application, from classes that only this package can use. */
public final class NodeFormats {

  /** The number of the algorithm that hashes results. */
  public static final int HASH_VERSION = ResultHash.VERSION;

  /** More slots than a node keeps all prefix hashes for. */
  private static final int SLOTS = 5 * 64;

  private static final int CHECKPOINT_SLOT = 300;

  private record Pair(String name, int count) {}

  private NodeFormats() {}

  /** Returns the formats, with their examples. */
  public static List<Format> all() {
    List<Format> all = new ArrayList<>(configurations());
    all.addAll(
        List.of(
            checkpoint(),
            checkpointWithSkips(),
            checkpointWithReleases(),
            checkpointWithKind(),
            checkpointWithErasures(),
            erasureNote(),
            clusterNote("FORMAT", EnumSet.complementOf(EnumSet.of(ClusterNote.Kind.MILESTONE))),
            clusterNote("MILESTONE_FORMAT", EnumSet.of(ClusterNote.Kind.MILESTONE)),
            kindFact(),
            milestones(),
            namesWithState(),
            namesWithAnswers(),
            checkpointWithAnswers(),
            checkpointWithGrants(),
            grantNote(),
            WideHashFormat.format(),
            backup(),
            logHash(),
            stateHash(),
            slotMark(),
            appliedMark(),
            names()));
    return all;
  }

  /** Returns the hashes that replicas compute for these results. */
  public static byte[] hashesOf(List<?> results) {
    ByteBuffer hashes = ByteBuffer.allocate(Long.BYTES * results.size());
    results.forEach(result -> hashes.putLong(ResultHash.of(false, false).hash(result)));
    return hashes.array();
  }

  /** Each of the numbers is written: the lowest that has room for the configuration. */
  private static List<Format> configurations() {
    Codec<ClusterConfiguration> codec =
        Codec.of(
            it -> it.toBytes().toArray(),
            bytes -> ClusterConfiguration.of(Bytes.wrap(Codec.bytes().decode(bytes))));
    Map<Integer, ClusterConfiguration> examples = Map.of(1, PLAIN, 2, WITH_SETTINGS, 3, UPGRADED);
    Class<?> owner = Format.beside(ClusterConfiguration.class, "ConfigurationFormat");
    List<Format> formats = new ArrayList<>();
    for (Field constant : owner.getDeclaredFields()) {
      if (constant.getType() == byte.class) {
        int number = Format.number(owner, constant.getName());
        Format format = new Format("configuration", number).covering(ClusterConfiguration.class);
        Optional.ofNullable(examples.get(number))
            .ifPresent(it -> format.value("members-" + number, codec, it));
        formats.add(format);
      }
    }
    return formats;
  }

  private static Format checkpoint() {
    return new Format("checkpoint", Format.number(SnapshotPreamble.class, "VERSION"), HASH_VERSION)
        .read("state", NodeFormats::continues);
  }

  private static void continues(byte[] checkpoint) throws StateMachineFailure {
    Concatenation machine = new Concatenation();
    ReplicatedState<String, String> state = stateOf(machine);
    state.restore(new ByteArrayInputStream(checkpoint));

    assertThat(state.configuration()).isEqualTo(UPGRADED);
    assertThat(state.moment()).isEqualTo(new Moment(CHECKPOINT_SLOT, TIME_MILLIS + 3_000, 7));
    assertThat(machine.toString())
        .isEqualTo(
            IntStream.rangeClosed(1, CHECKPOINT_SLOT / 10)
                .mapToObj(it -> 10 * it + ",")
                .collect(Collectors.joining()));
    assertThat(state.hasApplied(idIn(20))).isTrue();
    assertThat(state.hasApplied(idIn(21))).isFalse();

    advance(state, SLOTS);
    ReplicatedState<String, String> uninterrupted = after(SLOTS);
    for (long slot = 1; slot <= SLOTS; slot++) {
      assertThat(state.prefixes().upTo(slot)).isEqualTo(uninterrupted.prefixes().upTo(slot));
    }
    assertThat(state.hashed().orElseThrow().contradicts(uninterrupted.hashed().orElseThrow()))
        .as("the restored replica has diverged")
        .isFalse();
  }

  /** The fingerprint is that of a setting, which every release must compute alike. */
  private static Format checkpointWithSkips() {
    SkippedCommand command = SkippedCommand.of(20, idIn(20), "Divide[by=0]");
    CommandName name = CommandName.of(20, -44, idIn(20), Bytes.utf8("20,").buffer());
    return new Format(
            "checkpoint", Format.number(SnapshotPreamble.class, "WITH_SKIPS"), HASH_VERSION)
        .read(
            "skips",
            bytes -> {
              ReplicatedState<String, String> state = stateOf(new Concatenation());
              state.restore(new ByteArrayInputStream(bytes));
              assertThat(state.guards().skips().commands()).containsExactly(command);
              assertThat(state.guards().skips().contains(name)).isTrue();
              assertThat(state.guards().skips().containsRetryKey(Bytes.utf8("key").buffer()))
                  .isTrue();
              advance(state, SLOTS);
              assertThat(
                      state.hashed().orElseThrow().contradicts(after(SLOTS).hashed().orElseThrow()))
                  .as("a replica without the skip differs, although its results are the same")
                  .isTrue();
            });
  }

  /** An announcement, and the part of a checkpoint that has its effect and a fence. */
  private static Format names() {
    Announcement wide = new Announcement(0, 0, Set.of("Order", "Refund"));
    Announcement narrow = new Announcement(7, 900, Set.of("Order"));
    MemberNames names =
        MemberNames.NONE
            .after(new CommandId(NodeId.of(1), -11, 1), wide, 40, PLAIN)
            .after(new CommandId(NodeId.of(2), -3, 2), narrow, 41, PLAIN)
            .afterDropping(new CommandId(NodeId.of(1), 11, 77));
    return new Format("names", Format.number(Announcement.class, "FORMAT"))
        .example(
            "announcement",
            narrow::encode,
            it -> assertThat(Announcement.decode(ByteBuffer.wrap(it))).isEqualTo(narrow))
        .example(
            "members",
            () -> bytesOf(out -> names.writeTo(new DataOutputStream(out))),
            it -> {
              MemberNames read =
                  MemberNames.readFrom(new DataInputStream(new ByteArrayInputStream(it)));
              assertThat(read.all())
                  .isEqualTo(Map.of(NodeId.of(1), wide.names(), NodeId.of(2), narrow.names()));
              assertThat(read.fenceSlot(NodeId.of(1))).isEqualTo(41);
              assertThat(bytesOf(out -> read.writeTo(new DataOutputStream(out)))).isEqualTo(it);
            });
  }

  private static Announcement announcementWithState(String... commands) {
    return new Announcement(7, 900, Set.of(commands), Set.of("0 root State", "digest 3"));
  }

  private static Format namesWithState() {
    Announcement said = announcementWithState("Order");
    return new Format("names", Format.number(Announcement.class, "WITH_STATE"))
        .example(
            "announcement-with-state",
            said::encode,
            it -> assertThat(Announcement.decode(ByteBuffer.wrap(it))).isEqualTo(said));
  }

  private static Announcement announcementWithAnswers() {
    return new Announcement(
        7,
        900,
        Set.of("Order"),
        Set.of("0 root State"),
        Set.of("result 0 Order", "type 0 root Bill"));
  }

  private static Format namesWithAnswers() {
    Announcement said = announcementWithAnswers();
    return new Format("names", Format.number(Announcement.class, "WITH_ANSWERS"))
        .example(
            "announcement-with-answers",
            said::encode,
            it -> assertThat(Announcement.decode(ByteBuffer.wrap(it))).isEqualTo(said));
  }

  private static Format checkpointWithAnswers() {
    ClusterConfiguration members = UPGRADED.upgraded(new Versions(15, 7));
    NodeId first = members.members().firstKey();
    Announcement said = announcementWithAnswers();
    return new Format(
            "checkpoint", Format.number(SnapshotPreamble.class, "WITH_ANSWERS"), HASH_VERSION)
        .read(
            "answers",
            bytes -> {
              Concatenation machine = new Concatenation();
              ReplicatedState<String, String> state = stateOf(machine);
              state.restore(new ByteArrayInputStream(bytes));
              assertThat(state.guards().names().answersOf(first)).isEqualTo(said.answers());
              assertThat(machine.toString()).startsWith("10,20,").endsWith("300,");
            });
  }

  /** Returns a slot with one command that has this mark. */
  private static Decree marked(GrantMark mark, String command) {
    CommandId id = new CommandId(NodeId.of(1), 99, mark.number());
    CommandRun run = CommandList.numbered(id, List.of(command.getBytes(UTF_8))).runs().getFirst();
    return new Decree.CommandBatch(
        TIME_MILLIS, 0, CommandList.join(List.of(mark.noteFor(run), run)));
  }

  private static Format checkpointWithGrants() {
    ClusterConfiguration members = UPGRADED.upgraded(new Versions(15, 7));
    NodeId first = members.members().firstKey();
    Announcement said = announcementWithAnswers();
    MemberNames names = MemberNames.NONE.after(new CommandId(first, -11, 1), said, 40, members);
    long token = CHECKPOINT_SLOT + 2;
    GrantMark mark = new GrantMark(token, 5, true);
    return new Format(
            "checkpoint", Format.number(SnapshotPreamble.class, "WITH_GRANTS"), HASH_VERSION)
        .example(
            "grants",
            () -> {
              ReplicatedState<String, String> state = after(CHECKPOINT_SLOT);
              state.apply(token - 1, stopSign(members), new NoClients());
              state.apply(token, Decree.Noop.INSTANCE, new NoClients());
              state.apply(token + 1, marked(mark, "5"), new NoClients());
              Checkpoint plain = state.capture();
              Checkpoint checkpoint = plain.with(names, plain.written(), plain.application());
              return bytesOf(out -> checkpoint.writeTo(new DataOutputStream(out)));
            },
            bytes -> {
              Checkpoint read =
                  Checkpoint.readFrom(new DataInputStream(new ByteArrayInputStream(bytes)));
              assertThat(read.names().answersOf(first)).isEqualTo(said.answers());
              GrantOrder grants = read.applied().grants();
              CommandId id = new CommandId(first, 99, 1);
              grants.onNote(new GrantMark.Note(id, mark.plus(1), 1));
              assertThat(grants.drops(id)).isFalse();
              grants.onNote(new GrantMark.Note(id, mark.plus(2), 1));
              assertThat(grants.drops(id)).isTrue();
            });
  }

  private static Format grantNote() {
    GrantMark mark = new GrantMark(812, 6, true);
    Command note = ((Decree.CommandBatch) marked(mark, "6")).commands().getFirst();
    return new Format("grant-note", Format.number(GrantMark.class, "FORMAT"))
        .example(
            "first",
            () -> note.payload().toArray(),
            it ->
                assertThat(GrantMark.Note.decode(note.id(), ByteBuffer.wrap(it)))
                    .isEqualTo(new GrantMark.Note(note.id(), mark, 1)));
  }

  /** The fingerprints are those of names, which every release must compute alike. */
  private static Format checkpointWithReleases() {
    Announcement first = announcementWithState("Order");
    Announcement second = announcementWithState("Order", "Refund");
    ReleaseNames earlier = new ReleaseNames(first.names(), first.state());
    ReleaseNames later = new ReleaseNames(second.names(), second.state());
    Checkpoint.Written written = new Checkpoint.Written(second.state(), -44);
    return new Format(
            "checkpoint", Format.number(SnapshotPreamble.class, "WITH_RELEASES"), HASH_VERSION)
        .read(
            "releases",
            bytes -> {
              Checkpoint read =
                  Checkpoint.readFrom(new DataInputStream(new ByteArrayInputStream(bytes)));
              assertThat(read.written()).isEqualTo(written);
              assertThat(read.names().releaseOf(NodeId.of(1))).isEqualTo(later);
              assertThat(read.names().withoutMembers().hasStayedWithin(earlier)).isTrue();
            });
  }

  /** Earlier releases must read each note as an announcement. */
  private static Format erasureNote() {
    Format format = new Format("erasure", Format.number(ErasureNote.class, "FORMAT"));
    for (ErasureNote.Kind kind : ErasureNote.Kind.values()) {
      ErasureNote note = new ErasureNote(kind, 812, 7, 900);
      format.example(
          kind.name().toLowerCase(Locale.ROOT).replace('_', '-'),
          note::encode,
          it -> {
            assertThat(ErasureNote.decode(ByteBuffer.wrap(it))).isEqualTo(note);
            assertThat(Announcement.decode(ByteBuffer.wrap(it)).names()).hasSize(1);
          });
    }
    return format;
  }

  private static Format clusterNote(String number, Set<ClusterNote.Kind> kinds) {
    Format format = new Format("note", Format.number(ClusterNote.class, number));
    for (ClusterNote.Kind kind : kinds) {
      ClusterNote note = new ClusterNote(kind, 812, 6);
      format.example(
          kind.name().toLowerCase(Locale.ROOT),
          note::encode,
          it -> assertThat(ClusterNote.decode(ByteBuffer.wrap(it))).isEqualTo(note));
    }
    return format;
  }

  private static Format checkpointWithErasures() {
    ClusterConfiguration members = UPGRADED.upgraded(new Versions(10, 7));
    NodeId first = members.members().firstKey();
    Erasures erasures =
        Erasures.UNUSED
            .after(first, ErasureNote.request(true), 40, members)
            .after(first, new ErasureNote(ErasureNote.Kind.DONE, 40, 1, 0), 44, members)
            .changedAt(TIME_MILLIS);
    return new Format(
            "checkpoint", Format.number(SnapshotPreamble.class, "WITH_ERASURES"), HASH_VERSION)
        .example(
            "erasures",
            () -> {
              ReplicatedState<String, String> state = after(CHECKPOINT_SLOT);
              state.apply(CHECKPOINT_SLOT + 1, stopSign(members), new NoClients());
              Checkpoint checkpoint = state.capture().with(erasures);
              return bytesOf(out -> checkpoint.writeTo(new DataOutputStream(out)));
            },
            bytes -> {
              Concatenation machine = new Concatenation();
              ReplicatedState<String, String> state = stateOf(machine);
              state.restore(new ByteArrayInputStream(bytes));
              assertThat(state.guards().erasures()).isEqualTo(erasures);
              assertThat(state.guards().erasures().dueAmong(members))
                  .isNotEmpty()
                  .doesNotContain(first);
              assertThat(machine.toString()).startsWith("10,20,").endsWith("300,");
            });
  }

  private static Format checkpointWithKind() {
    Checkpoint.Written written =
        new Checkpoint.Written(Set.of("0 root State"), -44, new MachineKind("plain"), "a “hazard”");
    return new Format(
            "checkpoint", Format.number(SnapshotPreamble.class, "WITH_KIND"), HASH_VERSION)
        .read(
            "kind",
            bytes -> {
              Checkpoint read =
                  Checkpoint.readFrom(new DataInputStream(new ByteArrayInputStream(bytes)));
              assertThat(read.written()).isEqualTo(written);
              Concatenation machine = new Concatenation();
              stateOf(machine).restore(new ByteArrayInputStream(bytes));
              assertThat(machine.toString()).startsWith("10,20,").endsWith("300,");
            });
  }

  private static Format kindFact() {
    Codec<MachineKind> codec =
        Codec.of(RecordedKind::encode, it -> RecordedKind.decode(Codec.bytes().decode(it)));
    return new Format("kind", Format.number(RecordedKind.class, "FORMAT"))
        .value("known", codec, new MachineKind("owning-sessions/participant/plain"))
        .value("partly-known", codec, new MachineKind("sessions/"))
        .value("unknown", codec, MachineKind.UNKNOWN);
  }

  private static Format milestones() {
    List<Long> slots = List.of(812L, 5_000_000_000L);
    return new Format("milestones", Format.number(Milestones.class, "FORMAT"))
        .example(
            "two",
            () -> Milestones.encode(slots),
            it -> assertThat(Milestones.decode(it)).isEqualTo(slots));
  }

  private static Format slotMark() {
    SlotMark mark = new SlotMark(INCARNATION, 5_000, -44, new AppliedResults.Mark(3, true, 55));
    return new Format("slot-mark", Format.number(SlotMark.class, "FORMAT"))
        .example("mark", mark::encode, it -> assertThat(SlotMark.decode(it)).contains(mark));
  }

  private static Format appliedMark() {
    AppliedMark.Stored mark =
        new AppliedMark.Stored(
            9,
            new SlotCursor.Place(5_000, 3),
            new SlotCursor.Place(4_000, 1),
            new SlotCursor.Place(4_001, 2),
            3_000,
            5_001);
    return new Format("applied-mark", Format.number(AppliedMark.Stored.class, "FORMAT"))
        .example(
            "mark", mark::encode, it -> assertThat(AppliedMark.Stored.decode(it)).contains(mark));
  }

  /** Only the header: the rest of a backup is a checkpoint. */
  private static Format backup() {
    Backup backup =
        new Backup(CLUSTER, NodeId.of(3), 5_000, Instant.ofEpochMilli(TIME_MILLIS), 9_000, -44);
    return new Format("backup", Format.number(Backup.class, "VERSION"))
        .example(
            "header",
            backup::header,
            it -> assertThat(Backup.readHeader(new ByteArrayInputStream(it))).isEqualTo(backup));
  }

  /** Snapshots contain this hash of the chosen decrees, and a node with another one stops. */
  private static Format logHash() {
    return new Format("log-hash")
        .mayGrow()
        .computed("decrees", () -> Codec.longs().encode(after(SLOTS).prefixes().after(SLOTS)))
        .computed("flat-batches", NodeFormats::hashAcrossLevel4);
  }

  private static byte[] hashAcrossLevel4() throws StateMachineFailure {
    ReplicatedState<String, String> state = after(100);
    ClusterConfiguration next = UPGRADED.upgraded(new Versions(4, UPGRADED.versions().commands()));
    state.apply(101, stopSign(next), new NoClients());
    advance(state, SLOTS);
    return Codec.longs().encode(state.prefixes().after(SLOTS));
  }

  private static final class NoClients implements Outcomes<String> {
    @Override
    public void applied(CommandRun run, int index, String result) {}

    @Override
    public void skipped(CommandRun run, int index) {}
  }

  private static Format stateHash() {
    List<Object> results =
        Arrays.asList(
            null,
            "text",
            true,
            'c',
            -3,
            INCARNATION,
            1.5,
            ConfiguredMember.Kind.VOTER,
            pattern(40),
            new long[] {1, 2},
            new Pair("a", 1),
            Optional.of("a"),
            Optional.empty(),
            IntStream.range(0, 20).boxed().toList(),
            List.of(List.of(List.of(List.of(List.of("too deep"))))),
            Set.of("a", "b"),
            Map.of("a", 1, "b", 2),
            Bytes.utf8("of a class without a hash"));
    return new Format("state-hash", HASH_VERSION)
        .computed("results", () -> hashesOf(results))
        .computed(
            "state",
            () -> {
              StateHash hash = after(SLOTS).hashed().orElseThrow();
              ByteBuffer bytes = ByteBuffer.allocate(3 * Long.BYTES);
              return bytes.putLong(hash.slot()).putLong(hash.basis()).putLong(hash.hash()).array();
            });
  }

  private static ReplicatedState<String, String> stateOf(Concatenation machine) {
    // Applying decrees uses no log, transport, listener or clock.
    NodeSettings<String, String> settings =
        new NodeSettings<>(
            CLUSTER,
            NodeId.of(1),
            Members.parse("1=host-a:7001"),
            false,
            machine,
            Codec.strings(),
            null,
            null,
            PaxosConfig.defaults(),
            null,
            null);
    return new ReplicatedState<>(settings, new UserCode(settings), PLAIN);
  }

  private static ReplicatedState<String, String> after(long slot) throws StateMachineFailure {
    ReplicatedState<String, String> state = stateOf(new Concatenation());
    advance(state, slot);
    return state;
  }

  private static void advance(ReplicatedState<String, String> state, long throughSlot)
      throws StateMachineFailure {
    for (long slot = state.slot() + 1; slot <= throughSlot; slot++) {
      state.apply(slot, decreeIn(slot), new NoClients());
    }
  }

  private static Decree decreeIn(long slot) {
    if (slot % 10 != 0) {
      return slot == 55 ? stopSign(UPGRADED) : Decree.Noop.INSTANCE;
    }
    Command command = new Command(idIn(slot), Bytes.utf8(slot + ","));
    return new Decree.CommandBatch(TIME_MILLIS + 10 * slot, 3, List.of(command));
  }

  private static CommandId idIn(long slot) {
    return new CommandId(NodeId.of(slot < 100 ? 1 : 2), 11, slot);
  }
}
