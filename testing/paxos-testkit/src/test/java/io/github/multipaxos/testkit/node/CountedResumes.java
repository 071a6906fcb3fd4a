package io.github.multipaxos.testkit.node;

import io.github.multipaxos.spi.ForwardingTransport;
import io.github.multipaxos.spi.Transport;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts how often a node that had paused its peers asks for more. */
final class CountedResumes extends ForwardingTransport {

  private final AtomicInteger resumes;

  CountedResumes(Transport transport, AtomicInteger resumes) {
    super(transport);
    this.resumes = resumes;
  }

  @Override
  public void resume() {
    resumes.incrementAndGet();
    super.resume();
  }
}
