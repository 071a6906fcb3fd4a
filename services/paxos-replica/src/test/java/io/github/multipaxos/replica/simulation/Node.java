package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.replica.simulation.shop.Release;
import io.github.multipaxos.testkit.memory.MemoryDisk;

/**
 * One member of the cluster with its disk, through all its processes. The fields without a setter
 * are its conditions, which the operator and the mishaps change.
 */
final class Node {

  final int id;
  final boolean isWitness;
  final MemoryDisk disk;

  /** The founders with which it starts; null if it joins. */
  final Members founders;

  Release release;

  /** The last release that it has run together with a healthy majority of the replicas. */
  Release confirmedRelease;

  boolean hasTablesOnDisk;
  boolean hasCache;
  boolean losesMessages;
  long clockErrorMillis;
  long heapBytes = Plan.HEAP_BYTES;

  /** Whether it has stopped with an exhausted heap, and has not got a larger one since. */
  boolean lacksHeap;

  /** How many times as long its work takes as that of a healthy member. */
  double slowness = 1;

  /** Whether it has run a release with a mistake, and no audit has cleared it since. */
  boolean isSuspect;

  /** Whether the operator is stopping it, or has stopped it on purpose. */
  boolean isInService;

  /** The process that a mishap has paused, if any. */
  NodeProcess paused;

  /** Null while it is down. */
  NodeProcess process;

  /** Why its last process has not started, or has stopped by itself; otherwise null. */
  String failure;

  private int mishaps;
  private long healthySinceNanos = Long.MAX_VALUE;

  Node(int id, boolean isWitness, MemoryDisk disk, Members founders, Release release) {
    this.id = id;
    this.isWitness = isWitness;
    this.disk = disk;
    this.founders = founders;
    this.release = release;
  }

  NodeId nodeId() {
    return NodeId.of(id);
  }

  boolean isUp() {
    return process != null;
  }

  boolean isPaused() {
    return isUp() && process.equals(paused);
  }

  boolean hasMishap() {
    return mishaps > 0;
  }

  void beginMishap() {
    mishaps++;
    onUnhealthy();
  }

  void endMishap() {
    mishaps--;
  }

  void onUnhealthy() {
    healthySinceNanos = Long.MAX_VALUE;
  }

  /** It is healthy from now until something is done to it, even if it ceases to be ready. */
  void onReady(long nanos) {
    if (!hasMishap() && !isSuspect && !isInService) {
      healthySinceNanos = Math.min(healthySinceNanos, nanos);
    }
  }

  boolean isHealthySince(long nanos) {
    return healthySinceNanos <= nanos;
  }

  @Override
  public String toString() {
    return "member " + id;
  }
}
