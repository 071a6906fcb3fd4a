package io.github.multipaxos.testkit.node;

import io.github.multipaxos.spi.Transport;
import io.github.multipaxos.testkit.proxy.Decorator;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts how often a node that had paused its peers asks for more. */
final class CountedResumes extends Decorator<Transport> {

  private final AtomicInteger resumes;

  CountedResumes(Transport transport, AtomicInteger resumes) {
    super(transport);
    this.resumes = resumes;
  }

  public void resume() {
    resumes.incrementAndGet();
    target.resume();
  }
}
