package io.github.multipaxos.spring.boot;

import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Registration;
import io.github.multipaxos.coordination.Coordination;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.springframework.context.SmartLifecycle;

/**
 * Runs each bean of type {@link LeaderTask} on one instance of the application. With coordination
 * that is the winner of an election, whose token works with {@code Config.ifHeld}, and which needs
 * no member. Otherwise it is the leader of the main group.
 */
final class LeaderTasks implements SmartLifecycle {

  /**
   * Below the phases of the web server, so that tasks go on while it drains. The client and the
   * node close later still; see {@link ClosingOrder}.
   */
  private static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

  private final Optional<PaxosNode<?, ?>> node;
  private final Optional<Coordination> elections;
  private final Map<String, LeaderTask> tasks;
  private final String application;
  private final List<Candidate> candidates = new ArrayList<>();
  private volatile boolean isRunning;

  LeaderTasks(
      Connection connection,
      Optional<Groups> groups,
      Map<String, LeaderTask> tasks,
      String application) {
    // A lock service that is added beside main would let the tasks' tokens begin again.
    boolean areLocksBeside = groups.filter(Groups::hasLocksBesideMain).isPresent();
    this.node = connection.node();
    this.elections = connection.coordination().filter(it -> !areLocksBeside);
    if (!tasks.isEmpty() && node.isEmpty() && elections.isEmpty()) {
      throw new IllegalStateException(
          "the LeaderTask beans "
              + tasks.keySet()
              + (connection.isMember()
                  ? " get their tokens from the main group, but there is none; set paxos.main, or"
                      + " campaign in an election of Coordination, whose tokens are others"
                  : " need a member or Coordination, but this is a remote client of another"
                      + " service; move them to the members, or set paxos.coordination=true"));
    }
    this.tasks = tasks;
    this.application = application;
  }

  @Override
  public synchronized void start() {
    isRunning = true;
    tasks.forEach((name, task) -> candidates.add(new Candidate(name, task)));
  }

  private Registration register(String name, LeaderTask task) {
    return elections
        .map(it -> it.election("tasks/" + application + "/" + name).campaign(application, task))
        .orElseGet(() -> node.orElseThrow().whileLeading(task));
  }

  @Override
  public void stop() {
    takeCandidates().forEach(it -> it.registration.close());
  }

  /** Spring waits for the callback, for at most its timeout for a phase of the shutdown. */
  @Override
  public void stop(Runnable callback) {
    CompletableFuture<?>[] stopped =
        takeCandidates().stream().map(Candidate::stop).toArray(CompletableFuture<?>[]::new);
    var _ = CompletableFuture.allOf(stopped).whenComplete((none, failure) -> callback.run());
  }

  private synchronized List<Candidate> takeCandidates() {
    List<Candidate> all = List.copyOf(candidates);
    candidates.clear();
    isRunning = false;
    return all;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }

  /** A registered task. Closing the registration waits for it only a few seconds. */
  private final class Candidate {
    private final Registration registration;
    private volatile CompletableFuture<Void> returned = CompletableFuture.completedFuture(null);

    Candidate(String name, LeaderTask task) {
      registration =
          register(
              name,
              grant -> {
                CompletableFuture<Void> term = new CompletableFuture<>();
                returned = term;
                try {
                  task.run(grant);
                } finally {
                  term.complete(null);
                }
              });
    }

    /** On a thread of its own, so that all tasks are interrupted at once. */
    CompletableFuture<Void> stop() {
      return CompletableFuture.runAsync(
              registration::close,
              closing -> {
                Thread thread = new Thread(closing, "paxos-task-stop");
                thread.setDaemon(true);
                thread.start();
              })
          .thenCompose(closed -> returned);
    }
  }
}
