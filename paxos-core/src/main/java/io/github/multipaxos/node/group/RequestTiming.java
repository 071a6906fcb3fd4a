package io.github.multipaxos.node.group;

import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.timing.RequestTimes;
import io.github.multipaxos.wrapper.Wrapper;
import java.time.Duration;

/** Connects the times of a state machine's requests with the clock and the settings of its node. */
final class RequestTiming {

  private RequestTiming() {}

  /** Only the state machine of a {@code Replica} has types of requests. Others get empty times. */
  static RequestTimes attachTo(NodeSettings<?, ?> settings) {
    if (Wrapper.of(settings.machine()).map(Wrapper::wrapped).orElse(null)
        instanceof RequestTimes.Owner owner) {
      Duration threshold = settings.attachments().tables().slowRequest();
      owner.requestTimes().attach(settings.cluster().name(), settings.time()::nanos, threshold);
      return owner.requestTimes();
    }
    return new RequestTimes();
  }
}
