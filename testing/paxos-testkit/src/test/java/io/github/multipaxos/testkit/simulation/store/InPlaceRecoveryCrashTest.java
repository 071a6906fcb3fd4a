package io.github.multipaxos.testkit.simulation.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.log.file.DiskDirectory;
import io.github.multipaxos.log.memory.SimulatedLog;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.log.tool.SimulatedCommands;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.testkit.simulation.filesystem.SimulatedFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Interrupts {@code paxos recover --in-place} at every file operation, by a kill and by a power
 * cut. The data directory is a mount point. The checks of a start that this test uses are those
 * that earlier releases make too.
 */
@Tag("full")
class InPlaceRecoveryCrashTest {

  private static final FileLogOptions SMALL =
      FileLogOptions.DEFAULT.withBlockBytes(512).withSegmentBytes(9 * 512);
  private static final ClusterId OLD = new ClusterId("old");
  private static final ClusterId NEW = new ClusterId("new");
  private static final int ONE_IN = Integer.getInteger("tests.oneIn", 1);
  private static final int ROUNDS = Boolean.getBoolean("tests.full") ? 3 : 1;

  /** The groups that a directory has, and those of them that are recovered. */
  enum Layout {
    LONE_NODE(List.of("main"), List.of("main"), false),
    ONE_GROUP(List.of("main", "a"), List.of("a"), false),
    MAIN_BESIDE_A_GROUP(List.of("main", "a"), List.of("main"), false),
    WHOLE_HOST(List.of("main", "a"), List.of("main", "a"), true),
    HOST_WITHOUT_MAIN_THAT_GIVES_UP_A_GROUP(List.of("a", "b"), List.of("b"), true);

    @SuppressWarnings("ImmutableEnumChecker") // the lists are immutable
    private final List<String> groups;

    @SuppressWarnings("ImmutableEnumChecker") // the lists are immutable
    private final List<String> recovered;

    private final boolean isWholeHost;

    Layout(List<String> groups, List<String> recovered, boolean isWholeHost) {
      this.groups = groups;
      this.recovered = recovered;
      this.isWholeHost = isWholeHost;
    }
  }

  private enum Start {
    OLD_DATA,
    REFUSED,
    NEW_DATA
  }

  @ParameterizedTest
  @EnumSource
  void leavesTheOldDataOrTheNewOrARefusalAndIsCompletedByARepetition(Layout layout)
      throws IOException {
    Set<Start> seen = new TreeSet<>();
    boolean isInterrupted = true;
    for (int step = 0; isInterrupted; step += ONE_IN) {
      for (int variant = 0; variant < 2 * ROUNDS; variant++) {
        Volume volume = new Volume(layout, step * 100L + variant);
        try {
          isInterrupted = volume.crashAfter(step, variant % 2 == 0);
          seen.add(volume.start());
          volume.crashAfter(volume.random.below(60), volume.random.chance(0.5));
          volume.start();

          volume.recover();
          volume.disks.losePower();

          assertThat(volume.start()).isEqualTo(Start.NEW_DATA);
          volume.requireOldLogsKept();
        } catch (AssertionError | IOException e) {
          throw new AssertionError("after " + step + " operations, in variant " + variant, e);
        }
      }
    }
    assertThat(seen).containsExactly(Start.values());
  }

  /** One data directory, and the commands that each of its groups has acknowledged. */
  private static final class Volume {
    private final Layout layout;
    private final RandomSource random;
    private final SimulatedFileSystem disks;
    private final Path root;
    private final Map<String, List<Decree>> acknowledged = new TreeMap<>();

    Volume(Layout layout, long seed) throws IOException {
      this.layout = layout;
      this.random = new RandomSource(seed);
      this.disks = new SimulatedFileSystem(random.fork(), "data");
      this.root = disks.getPath("/data");
      for (String group : layout.groups) {
        acknowledged.put(group, new ArrayList<>());
        run(group, directoryOf(group), new SharedLogs.Owner(OLD, NodeId.of(1)), 3);
      }
      if (layout != Layout.LONE_NODE) {
        DiskDirectory notes = new DiskDirectory(root.resolve("host"));
        notes.create();
        for (String group : layout.groups) {
          notes.createFile(group + ".group").close();
        }
        notes.force();
      }
    }

    private Path directoryOf(String group) {
      return group.equals("main") ? root : root.resolve("groups").resolve(group);
    }

    private FileLog logIn(Path directory) {
      return SimulatedLog.in(
          new DiskDirectory(directory), SMALL, new Operator.Immediate(), random::nextLong);
    }

    /** Opens a log, checks that it has every command of its group, and adds some more. */
    private void run(String group, Path directory, SharedLogs.Owner owner, int more)
        throws IOException {
      List<Decree> expected = acknowledged.getOrDefault(group, List.of());
      List<Decree> found = new ArrayList<>();
      try (FileLog log = logIn(directory)) {
        log.open(
            owner.cluster(),
            owner.node(),
            owner.cluster().equals(OLD)
                ? Set.of(NodeId.of(1), NodeId.of(2), NodeId.of(3))
                : Set.of(owner.node()),
            record -> {
              if (record instanceof LogRecord.Learnt learnt
                  && learnt.decree() instanceof Decree.CommandBatch) {
                found.add(learnt.decree());
              }
            },
            (reason, cause) -> {});
        assertThat(found).as("the commands in %s", directory).isEqualTo(expected);
        for (int i = 0; i < more; i++) {
          long slot = expected.size() + 1L;
          Command command =
              new Command(new CommandId(owner.node(), 1, slot), Bytes.utf8(group.repeat(300)));
          Decree decree = new Decree.CommandBatch(slot, 0, List.of(command));
          log.append(
              List.of(new LogRecord.Learnt(slot, decree), new LogRecord.ChosenThrough(slot)),
              () -> expected.add(decree));
        }
        assertThat(expected).hasSize(found.size() + more);
      }
    }

    void recover() throws IOException {
      new SimulatedCommands(SMALL, new Operator.Immediate(), random::nextLong, NEW, root)
          .recoverInPlace(layout.recovered, layout.isWholeHost);
    }

    /** Runs the command for so many operations, and returns whether it had more to do. */
    boolean crashAfter(int operations, boolean losesPower) throws IOException {
      disks.haltAfter(operations);
      try {
        recover();
      } catch (IOException e) {
        if (!disks.isHalted()) {
          throw e;
        }
      }
      boolean isInterrupted = disks.isHalted();
      if (losesPower) {
        disks.losePower();
      } else {
        disks.killProcess();
      }
      return isInterrupted;
    }

    /** Starts as a node or a host would. On the old data, it takes another command. */
    Start start() throws IOException {
      try {
        SharedLogs.requireFinished(root);
      } catch (IOException e) {
        assertThat(e).hasMessageContaining("repeat that command");
        return Start.REFUSED;
      }
      Set<Start> starts = new HashSet<>();
      for (String group : layout.groups) {
        if (layout.recovered.contains(group)) {
          starts.add(start(group));
        } else if (!layout.isWholeHost) {
          assertThat(start(group)).isEqualTo(Start.OLD_DATA);
        } else {
          starts.add(logIn(directoryOf(group)).absence().isEmpty() ? start(group) : Start.NEW_DATA);
        }
        if (layout.isWholeHost) {
          boolean hasNote = Files.exists(root.resolve("host").resolve(group + ".group"));
          starts.add(hasNote ? Start.OLD_DATA : Start.NEW_DATA);
        }
      }
      assertThat(starts).as("the states of the groups and their notes").hasSize(1);
      return starts.iterator().next();
    }

    private Start start(String group) throws IOException {
      Path directory = directoryOf(group);
      assertThat(logIn(directory).absence()).as("why %s counts as empty", group).isEmpty();
      Optional<SharedLogs.Owner> owner = SharedLogs.ownerOf(directory);
      if (owner.isEmpty()) {
        assertThatThrownBy(() -> run(group, directory, new SharedLogs.Owner(NEW, NodeId.of(4)), 0))
            .hasMessageContaining("repeat that command");
        return Start.REFUSED;
      }
      boolean isOld = owner.get().cluster().equals(OLD);
      run(group, directory, owner.get(), isOld ? 1 : 0);
      return isOld ? Start.OLD_DATA : Start.NEW_DATA;
    }

    void requireOldLogsKept() throws IOException {
      for (String group : layout.isWholeHost ? layout.groups : layout.recovered) {
        Path retired = directoryOf(group).resolve(".retired");
        assertThat(disks.namesIn(retired)).containsExactly("recovery-1");
        run(group, retired.resolve("recovery-1"), new SharedLogs.Owner(OLD, NodeId.of(1)), 0);
      }
    }
  }
}
