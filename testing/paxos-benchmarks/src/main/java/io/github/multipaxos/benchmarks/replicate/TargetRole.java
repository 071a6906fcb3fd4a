package io.github.multipaxos.benchmarks.replicate;

/** The role of the replica that receives the operations. */
enum TargetRole {
  LEADER,
  FOLLOWER
}
