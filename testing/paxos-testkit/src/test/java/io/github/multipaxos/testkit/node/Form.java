package io.github.multipaxos.testkit.node;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.host.SharedThreads;
import io.github.multipaxos.testkit.simulation.engine.Driver;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** How the nodes of a {@link Cluster} run. The clusters that it creates are not started yet. */
enum Form {
  /** On the thread of the test, in virtual time. Nothing may block. */
  VIRTUAL,
  /** On threads of their own and a held clock, for tests whose subject is threads. */
  THREADS,
  /** On the threads of one host and a held clock. */
  SHARED_THREADS;

  private static final Duration CALM = Duration.ofMinutes(10);

  /** A test that {@link OnSharedThreadsTest} repeats. */
  interface Repeated {

    /** Returns the form of this run. */
    default Form on(Form usual) {
      return usual;
    }
  }

  Runner runner() {
    return switch (this) {
      case VIRTUAL -> new Runner.Virtual(new Driver());
      case THREADS -> new Runner.Threaded(Optional.empty());
      case SHARED_THREADS ->
          new Runner.Threaded(
              Optional.of(new SharedThreads("shared", PaxosConfig.defaults(), why -> {})));
    };
  }

  /** A cluster of other state machines than journals. */
  <M extends StateMachine<String, String>> Cluster<M> cluster(
      int size, Function<NodeId, M> machines) {
    return new Cluster<>(runner(), size, machines);
  }

  /** A cluster in which a silent leader is soon replaced. */
  Cluster<Journal> quick(int size) {
    Runner runner = runner();
    Cluster<Journal> cluster = new Cluster<>(runner, size, id -> new Journal(id, runner));
    cluster
        .testMembers()
        .forEach(testMember -> testMember.config(it -> it.applyApart(true))); // it may be held up
    return cluster;
  }

  /**
   * A cluster in which {@link Cluster#LEADER} leads although its links are cut or disks hang: node
   * 1 campaigns early and transfers leadership, and the others have election timeouts of minutes.
   */
  Cluster<Journal> steady(int size) {
    Cluster<Journal> cluster = quick(size);
    cluster.testMembers().stream()
        .skip(1)
        .forEach(testMember -> testMember.config(it -> it.electionTimeout(CALM)));
    return cluster;
  }

  /** As {@link #quick}, but {@link Cluster#LEADER} goes on believing that it leads for minutes. */
  Cluster<Journal> stubborn(int size) {
    Cluster<Journal> cluster = quick(size);
    cluster.testMember(Cluster.LEADER).config(it -> it.electionTimeout(CALM));
    return cluster;
  }
}
