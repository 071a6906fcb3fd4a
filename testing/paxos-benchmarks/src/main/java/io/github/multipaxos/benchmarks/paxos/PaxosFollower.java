package io.github.multipaxos.benchmarks.paxos;

/** This library with operations that begin at a follower. */
public final class PaxosFollower extends Paxos {

  @Override
  public String name() {
    return "paxos-follower";
  }

  @Override
  public String settings() {
    return "as paxos, always proposed at a follower";
  }

  @Override
  public boolean isDrivenAtFollower() {
    return true;
  }
}
