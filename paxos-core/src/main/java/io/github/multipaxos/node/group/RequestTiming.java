package io.github.multipaxos.node.group;

import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.timing.RequestTimes;
import io.github.multipaxos.wrapper.Parts;
import java.time.Duration;
import java.util.Optional;

/** Connects the times of a state machine's requests with the clock and the settings of its node. */
final class RequestTiming {

  private RequestTiming() {}

  /** Only the state machine of a {@code Replica} has types of requests. Others get empty times. */
  static RequestTimes attachTo(NodeSettings<?, ?> settings) {
    Optional<RequestTimes> times = Parts.inside(settings.machine(), RequestTimes.class);
    Duration threshold = settings.attachments().tables().slowRequest();
    times.ifPresent(it -> it.attach(settings.cluster().name(), settings.time()::nanos, threshold));
    return times.orElseGet(RequestTimes::new);
  }
}
