package io.github.multipaxos.node.host;

import io.github.multipaxos.node.base.HostedWork;

/** Takes the steps of a host's replica under its {@link HostedWork}. */
final class MarkedSteps implements StepLoop.Steps {

  private final StepLoop.Steps steps;
  private final HostedWork work;
  private final Runnable step;

  static StepLoop.Steps of(StepLoop.Steps steps, HostedWork work) {
    return new MarkedSteps(steps, work);
  }

  private MarkedSteps(StepLoop.Steps steps, HostedWork work) {
    this.steps = steps;
    this.work = work;
    this.step = steps::step;
  }

  @Override
  public boolean hasEvents() {
    return steps.hasEvents();
  }

  @Override
  public boolean isTickDue() {
    return steps.isTickDue();
  }

  @Override
  public void step() {
    work.run(step);
  }

  @Override
  public boolean isAnnouncementHeld() {
    return steps.isAnnouncementHeld();
  }

  @Override
  public void announce() {
    work.run(steps::announce);
  }

  @Override
  public void lastStep() {
    work.run(steps::lastStep);
  }
}
