package io.github.multipaxos.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.replica.RecordMachine;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.seats.Change.Job;
import io.github.multipaxos.seats.Change.Seat;
import io.github.multipaxos.seats.Change.Status;
import io.github.multipaxos.testkit.cluster.ClusterFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Uses the data that the example of commit e21705e9 wrote as a {@code RecordMachine} (rule TB11).
 * {@code WriteSeats} beside the samples shows what it did.
 */
@Tag("full") // only -Pfull tests this module
class MoveToTablesTest {

  private static final Path SAMPLES = Path.of("src/test/resources/e21705e9");
  private static final Instant WRITTEN = Instant.parse("2020-01-01T00:00:00Z");
  private static final Seat ADA = new Seat(1, Status.HELD, "Ada", WRITTEN.toEpochMilli() + 300_357);
  private static final Seat BOB = new Seat(2, Status.BOOKED, "Bob", 0);
  private static final Seat CY = new Seat(3, Status.HELD, "Cy", WRITTEN.toEpochMilli() + 600_512);

  private final AtomicReference<Instant> now = new AtomicReference<>(WRITTEN);

  @TempDir private Path data;

  @Test
  void aBackupOpensInANewClusterWhereItsHoldsExpire() throws Exception {
    CommandLine paxos = FileCommands.addTo(new CommandLine(CommandSpec.create()), String::valueOf);
    String backup = SAMPLES.resolve("seats.backup").toString();
    assertThat(paxos.execute("restore", backup, "--to", data.toString(), "--cluster", "seats-2"))
        .isZero();

    try (var replica = start(new Seats(), 2, "seats-2")) {
      replica.whenReady().get();
      assertThat(taken(replica)).containsExactly(ADA, BOB, CY);
      assertThat(replica.read(it -> it.job().get()).join()).contains(new Job(7, 1, 1));
      assertThat(replica.propose(new Seats.Hold(1, "Eve", 5)).join())
          .isInstanceOf(Reply.Conflict.class);

      now.set(Instant.ofEpochMilli(ADA.untilMillis()));
      assertThat(replica.propose(new Seats.Book(1, "Ada")).join())
          .isInstanceOf(Reply.Conflict.class);
      assertThat(taken(replica)).containsExactly(BOB, CY);

      now.set(Instant.ofEpochMilli(CY.untilMillis()));
      assertThat(replica.propose(new Seats.Report(8, 4)).join()).isEqualTo(new Reply.Done());
      assertThat(taken(replica)).containsExactly(BOB);
      assertThat(replica.read(it -> it.job().get()).join()).contains(new Job(8, 4, 2));
    }
  }

  private static List<Seat> taken(Replica<Seats.State, Seats.Request, Reply> replica) {
    return List.copyOf(replica.read(Seats.State::taken).join().values());
  }

  record State(TreeMap<Long, Seat> taken, Timers<Long> holds, Job job) {}

  sealed interface Command {
    record Hold(long seat, String person, int seconds) implements Command {}

    record Book(long seat, String person) implements Command {}

    record Report(long token, int instance) implements Command {}

    record Show() implements Command {}
  }

  /** As much of the example of e21705e9 as the snapshot and the log of the sample need. */
  private static final class Previous extends RecordMachine<State, Command, Reply> {
    Previous() {
      super(new State(new TreeMap<>(), new Timers<>(), new Job(0, 0, 0)));
    }

    @Override
    public Reply apply(Command command, Moment at) {
      Command.Report report = (Command.Report) command;
      Job next = new Job(report.token(), report.instance(), state().job().runs() + 1);
      setState(new State(state().taken(), state().holds(), next));
      publish("job", next);
      return new Reply.Done();
    }

    @Override
    public String name() {
      return "seats";
    }

    @Override
    protected Class<?> eventType() {
      return Change.class;
    }
  }

  @Test
  void aStartInPlaceStopsAndLeavesTheDataToThePreviousRelease() throws Exception {
    unpack(SAMPLES.resolve("data.zip"), data);

    assertThatThrownBy(() -> start(new Seats(), 1, "seats").close())
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("runs a TableMachine", "take a backup and restore it");

    try (var replica = start(new Previous(), 1, "seats")) {
      replica.whenReady().get();
      State state = replica.read(it -> it).join();
      assertThat(state.taken().values()).containsExactly(ADA, BOB, CY);
      assertThat(state.holds().nextDeadlineMillis()).isEqualTo(ADA.untilMillis());
      assertThat(state.job()).isEqualTo(new Job(9, 2, 2));
    }
  }

  private <S, C, R> Replica<S, C, R> start(ReplicaMachine<S, C, R> machine, int id, String cluster)
      throws IOException {
    return Replica.builder(machine)
        .node(
            node ->
                ClusterFixture.alone(node)
                    .self(id)
                    .members(id + "=127.0.0.1:1")
                    .cluster(cluster)
                    .existing()
                    .log(FileLog.in(data))
                    .wallClock(now::get))
        .start();
  }

  static void unpack(Path archive, Path data) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectories(data.resolve(entry.getName()));
        } else {
          Files.copy(zip, data.resolve(entry.getName()));
        }
      }
    }
  }
}
