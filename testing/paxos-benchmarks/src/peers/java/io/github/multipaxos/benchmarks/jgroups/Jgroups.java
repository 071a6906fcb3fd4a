package io.github.multipaxos.benchmarks.jgroups;

import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;

/** jgroups-raft with a protocol stack over TCP. */
public final class Jgroups implements ReplicatedSystem {

  @Override
  public String name() {
    return "jgroups";
  }

  @Override
  public String settings() {
    return "jgroups-raft, FileBasedLog with log_use_fsync; TCP without bundler, messages passed up"
        + " by the thread that reads";
  }

  @Override
  public ReplicaAdapter start(ReplicaPlacement placement) throws Exception {
    return JgroupsReplica.start(placement);
  }
}
