package io.github.multipaxos.testkit.simulation.engine;

import io.github.multipaxos.Grant;
import io.github.multipaxos.task.SteppedTask;
import io.github.multipaxos.task.SteppedTask.Next;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Runs the leader tasks of a node: the library's own in virtual time, and others on threads. */
final class DrivenTasks implements SteppedTask.Simulator {

  /** Runs tasks as a part of the node's process, so not while that is paused, or after its end. */
  interface Timer {
    void after(long nanos, Runnable task);
  }

  private final Executor threads;
  private final Timer process;

  DrivenTasks(Executor threads, Timer process) {
    this.threads = threads;
    this.process = process;
  }

  @Override
  public void execute(Runnable blocking) {
    threads.execute(blocking);
  }

  @Override
  public Executor steps() {
    return task -> process.after(0, task);
  }

  @Override
  public void run(SteppedTask task, Grant grant, Runnable onReturn) {
    Term term = new Term(task, onReturn);
    var _ = grant.lost().thenRun(term::end);
    term.follow(Next.after(0, () -> task.begin(grant)));
  }

  private final class Term {
    private final SteppedTask task;
    private final Runnable onReturn;
    private boolean hasEnded;

    Term(SteppedTask task, Runnable onReturn) {
      this.task = task;
      this.onReturn = onReturn;
    }

    void follow(Next next) {
      Supplier<Next> step = next.step();
      if (step == null) {
        end();
        return;
      }
      Runnable plan = () -> process.after(next.pauseNanos(), () -> take(step));
      if (next.awaited() == null) {
        plan.run();
      } else {
        var _ = next.awaited().whenComplete((result, failure) -> plan.run());
      }
    }

    private void take(Supplier<Next> step) {
      if (!hasEnded) {
        follow(step.get());
      }
    }

    void end() {
      if (!hasEnded) {
        hasEnded = true;
        task.end();
        onReturn.run();
      }
    }
  }
}
