package io.github.multipaxos.spring.boot;

import io.github.multipaxos.LeaderTask;
import io.github.multipaxos.Registration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.context.SmartLifecycle;

/**
 * Runs each bean of type {@link LeaderTask} on one instance of the application. With coordination
 * that is the winner of an election, whose token works with {@code Config.ifHeld}, and which needs
 * no member. Otherwise it is the leader of the cluster.
 */
final class LeaderTasks implements SmartLifecycle {

  /**
   * Below the phases of the web server, so that tasks go on while it drains. The client and the
   * node close later still, when the beans that depend on them have been destroyed.
   */
  private static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

  private final Connection connection;
  private final Map<String, LeaderTask> tasks;
  private final String application;
  private final List<Registration> registrations = new ArrayList<>();
  private volatile boolean isRunning;

  LeaderTasks(Connection connection, Map<String, LeaderTask> tasks, String application) {
    if (!tasks.isEmpty() && connection.node().isEmpty() && connection.coordination().isEmpty()) {
      throw new IllegalStateException(
          "the LeaderTask beans "
              + tasks.keySet()
              + " need a member or Coordination, but this is a remote client of another service;"
              + " move them to the members");
    }
    this.connection = connection;
    this.tasks = tasks;
    this.application = application;
  }

  @Override
  public synchronized void start() {
    isRunning = true;
    tasks.forEach((name, task) -> registrations.add(register(name, task)));
  }

  private Registration register(String name, LeaderTask task) {
    return connection
        .coordination()
        .map(it -> it.election("tasks/" + application + "/" + name).campaign(application, task))
        .orElseGet(() -> connection.node().orElseThrow().whileLeading(task));
  }

  @Override
  public synchronized void stop() {
    registrations.forEach(Registration::close);
    registrations.clear();
    isRunning = false;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
