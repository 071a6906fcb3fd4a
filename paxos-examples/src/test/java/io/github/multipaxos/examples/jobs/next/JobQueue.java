package io.github.multipaxos.examples.jobs.next;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.DefaultValue;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The jobs that wait, and since version 2 how many were cancelled. */
final class JobQueue implements StateMachine<JobCommand, Boolean> {

  static final Codec<JobCommand> COMMANDS = CborCodec.of(JobCommand.class);

  private record State(Map<String, Integer> jobs, @DefaultValue("0") int cancelled) {}

  private static final CborSnapshots<State> SNAPSHOTS = CborSnapshots.of(State.class);

  private final SortedMap<String, Integer> jobs = new TreeMap<>();
  private int cancelled;

  @Override
  public int newestCommandVersion() {
    return 2;
  }

  @Override
  public Boolean apply(JobCommand command, Moment at) {
    boolean isChanged = command.applyTo(jobs);
    if (at.commandVersion() >= 2 && isChanged && command instanceof JobCommand.Cancel) {
      cancelled++;
    }
    return isChanged;
  }

  @Override
  public long digest() {
    return SNAPSHOTS.digest(new State(jobs, cancelled));
  }

  @Override
  public Snapshot snapshot() {
    return SNAPSHOTS.capture(new State(jobs, cancelled));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    State restored = SNAPSHOTS.restore(in);
    jobs.clear();
    jobs.putAll(restored.jobs());
    cancelled = restored.cancelled();
  }

  Map<String, Integer> jobs() {
    return Map.copyOf(jobs);
  }

  int cancelled() {
    return cancelled;
  }
}
