package io.github.multipaxos.replica;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.codec.RemovedComponents;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.wrapper.MigrationName;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The releases of an application that moves its jobs to another key, and then deletes that code. A
 * command adds the job with its id, and returns the number of jobs.
 */
@SuppressWarnings("SameNameButDifferent") // the releases of an application have the same names
final class JobReleases {

  static final int JOBS = 4;

  private JobReleases() {}

  abstract static class Jobs<S> extends TableMachine<S, Long, Integer> {
    @Override
    public String name() {
      return "jobs";
    }
  }

  static class First extends Jobs<First.State> {
    record State(Table<Long, String> jobs) {}

    @Override
    public Integer apply(Long id, Moment at) {
      state().jobs.put(id, "body");
      return state().jobs.size();
    }
  }

  /** Has version 2 for another reason, or has deleted the migration before it has run. */
  static class Raised extends First {
    @Override
    public int newestCommandVersion() {
      return 2;
    }
  }

  static class Migrating extends Jobs<Migrating.State> {
    record State(Table<Long, String> jobs, Table<String, String> byName) {}

    Migrating() {
      declareMigration(2, State::jobs, (id, body, at) -> move(state().jobs, state().byName, id));
    }

    @Override
    public Integer apply(Long id, Moment at) {
      return add(state().jobs, state().byName, id);
    }
  }

  static class Renamed extends Jobs<Renamed.State> {
    record State(@StoredName("jobs") Table<Long, String> old, Table<String, String> byName) {}

    Renamed() {
      declareMigration(2, State::old, (id, body, at) -> move(state().old, state().byName, id));
    }

    @Override
    public Integer apply(Long id, Moment at) {
      return add(state().old, state().byName, id);
    }
  }

  private static void move(Table<Long, String> jobs, Table<String, String> byName, long id) {
    byName.put("job " + id, jobs.remove(id));
  }

  private static int add(Table<Long, String> jobs, Table<String, String> byName, long id) {
    jobs.put(id, "body");
    if (jobs.hasMigrated(2, id)) {
      move(jobs, byName, id);
    }
    return jobs.size() + byName.size();
  }

  /** Has deleted the migration and its table, and says nothing about versions. */
  static class Forgetful extends Jobs<Forgetful.State> {
    @RemovedComponents("jobs")
    record State(Table<String, String> byName) {}

    @Override
    public Integer apply(Long id, Moment at) {
      state().byName.put("job " + id, "body");
      return state().byName.size();
    }
  }

  static class WithoutOldest extends Forgetful {
    @Override
    public int newestCommandVersion() {
      return 2;
    }
  }

  static class Deleted extends Forgetful {
    @Override
    public int oldestCommandVersion() {
      return 2;
    }
  }

  /** Returns a cluster of the first release with some jobs, which upgrades only on request. */
  static DrivenReplicas filled(int size) {
    return filled(size, Map.of());
  }

  static DrivenReplicas filled(int size, Map<String, String> further) {
    Map<String, String> settings = new HashMap<>(further);
    settings.put("upgrade-delay", "0s");
    var cluster = new DrivenReplicas(size, First::new, settings);
    cluster.rest();
    upgrade(cluster);
    for (long id = 1; id <= JOBS; id++) {
      cluster.propose(1, id);
    }
    return cluster;
  }

  /** Restarts some members with a release, one after the other. */
  static void deploy(
      DrivenReplicas cluster, Supplier<ReplicaMachine<?, ?, ?>> release, int... ids) {
    for (int id : ids) {
      cluster.start(id, release);
      cluster.rest();
    }
  }

  static void upgrade(DrivenReplicas cluster) {
    cluster.node(1).changeMembers(MembershipEdit::upgrade).join();
    cluster.rest();
  }

  static MigrationStep step(int rows) {
    return new MigrationStep(new MigrationName(2, "jobs"), 2, rows);
  }
}
