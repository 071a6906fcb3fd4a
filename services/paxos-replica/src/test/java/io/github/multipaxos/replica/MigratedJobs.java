package io.github.multipaxos.replica;

import io.github.multipaxos.Moment;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Deadlines;
import io.github.multipaxos.table.Table;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Version 2 moves the body of each job to a table of its own, and version 3 moves the jobs and
 * their timers to another key. A job counts the migrations that it has passed.
 */
class MigratedJobs extends TableMachine<MigratedJobs.State, MigratedJobs.Request, Object> {

  /** The first migration throws for this body, after it has changed rows. */
  static final String BAD = "bad";

  static final long LEASE_MILLIS = Long.MAX_VALUE / 2;

  record Job(Optional<String> body, int passes) {}

  record Key(String tenant, long id) {
    static Key of(long id) {
      return new Key("t" + id % 3, id);
    }
  }

  record State(
      Table<Long, Job> jobs,
      Deadlines<Long> leases,
      Table<Long, String> bodies,
      Table<Key, Job> byTenant,
      Deadlines<Key> expiries) {

    Optional<String> bodyOf(long id) {
      Job job = jobs.hasMigrated(3, id) ? byTenant.get(Key.of(id)) : jobs.get(id);
      return Optional.ofNullable(job)
          .map(it -> jobs.hasMigrated(2, id) ? bodies.get(id) : it.body.orElseThrow());
    }
  }

  sealed interface Request {}

  /** A job that is put in a new form begins with the passes that lead to that form. */
  record Put(long id, String body) implements Request, Command<MigratedJobs, Void> {
    @Override
    public Void applyTo(MigratedJobs machine, Moment at) {
      State state = machine.state();
      if (state.jobs.hasMigrated(2, id)) {
        state.bodies.put(id, body);
      }
      if (state.jobs.hasMigrated(3, id)) {
        state.byTenant.put(Key.of(id), new Job(Optional.empty(), 2));
        state.expiries.schedule(Key.of(id), LEASE_MILLIS + id);
      } else {
        boolean isMoved = state.jobs.hasMigrated(2, id);
        state.jobs.put(id, isMoved ? new Job(Optional.empty(), 1) : new Job(Optional.of(body), 0));
        state.leases.schedule(id, LEASE_MILLIS + id);
      }
      return null;
    }
  }

  /** Has the mistake that a rehearsal must find. */
  record PutOldForm(long id) implements Request, Command<MigratedJobs, Void> {
    @Override
    public Void applyTo(MigratedJobs machine, Moment at) {
      machine.state().jobs.put(id, new Job(Optional.of("old"), 0));
      return null;
    }
  }

  /** Puts the jobs 10, 20, 30 and so on. */
  record Fill(int jobs) implements Request, Command<MigratedJobs, Void> {
    @Override
    public Void applyTo(MigratedJobs machine, Moment at) {
      LongStream.rangeClosed(1, jobs)
          .forEach(it -> new Put(10 * it, "b" + it).applyTo(machine, at));
      return null;
    }
  }

  record Delete(long id) implements Request, Command<MigratedJobs, Void> {
    @Override
    public Void applyTo(MigratedJobs machine, Moment at) {
      State state = machine.state();
      state.jobs.remove(id);
      state.leases.cancel(id);
      state.bodies.remove(id);
      state.byTenant.remove(Key.of(id));
      state.expiries.cancel(Key.of(id));
      return null;
    }
  }

  record Migrated(int version, List<Long> ids) implements Request, Query<State, List<Long>> {
    @Override
    public List<Long> readFrom(State state, Moment at) {
      return ids.stream().filter(it -> state.jobs.hasMigrated(version, it)).toList();
    }
  }

  MigratedJobs() {
    onDue(State::leases, (id, at) -> {});
    onDue(State::expiries, (key, at) -> {});
    declareMigration(3, State::jobs, this::changeKey); // The version decides the order.
    declareMigration(2, State::jobs, this::moveBody);
  }

  /** A new cluster thus gets rows in the old form. */
  @Override
  public int foundingCommandVersion() {
    return 1;
  }

  void moveBody(long id, Job job, Moment at) {
    state().bodies.put(id, job.body.orElse("lost"));
    state().jobs.put(id, new Job(Optional.empty(), job.passes + 1));
    if (job.body.equals(Optional.of(BAD))) {
      throw new IllegalArgumentException("a secret body");
    }
  }

  private void changeKey(long id, Job job, Moment at) {
    state().jobs.remove(id);
    state().byTenant.put(Key.of(id), new Job(job.body, job.passes + 1));
    state().leases.deadlineMillis(id).ifPresent(it -> state().expiries.schedule(Key.of(id), it));
    state().leases.cancel(id);
  }
}
