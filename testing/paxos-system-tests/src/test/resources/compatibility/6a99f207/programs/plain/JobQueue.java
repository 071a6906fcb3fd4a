import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The jobs that wait, replicated to every node. */
final class JobQueue implements StateMachine<JobCommand, Boolean> {

  /** The codec for {@code PaxosNode.builder}. */
  static final Codec<JobCommand> COMMANDS = CborCodec.of(JobCommand.class);

  private record State(Map<String, Integer> jobs) {}

  private static final CborSnapshots<State> SNAPSHOTS = CborSnapshots.of(State.class);

  private SortedMap<String, Integer> jobs = new TreeMap<>();

  @Override
  public Boolean apply(JobCommand command, Moment at) {
    return command.applyTo(jobs);
  }

  @Override
  public Snapshot snapshot() {
    return SNAPSHOTS.capture(new State(jobs));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    jobs = new TreeMap<>(SNAPSHOTS.restore(in).jobs());
  }

  Map<String, Integer> jobs() {
    return Map.copyOf(jobs);
  }
}
