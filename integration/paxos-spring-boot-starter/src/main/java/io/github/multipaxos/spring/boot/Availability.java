package io.github.multipaxos.spring.boot;

import io.github.multipaxos.NodeHealth;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;

/**
 * Adds the health of the node to the application's availability, from which Spring Boot answers its
 * liveness and readiness probes. It never improves a state that the application has published.
 */
final class Availability extends ApplicationAvailabilityBean {

  /** Resolved late, because Spring creates a listener before the beans that publish events. */
  private final ObjectProvider<Connection> connection;

  private final boolean gatesReadiness;

  Availability(ObjectProvider<Connection> connection, boolean gatesReadiness) {
    this.connection = connection;
    this.gatesReadiness = gatesReadiness;
  }

  @Override
  public <S extends AvailabilityState> @Nullable S getState(Class<S> type) {
    S state = super.getState(type);
    if (state == LivenessState.CORRECT && !health().isLive()) {
      return type.cast(LivenessState.BROKEN);
    } else if (state == ReadinessState.ACCEPTING_TRAFFIC && gatesReadiness && !health().isReady()) {
      return type.cast(ReadinessState.REFUSING_TRAFFIC);
    }
    return state;
  }

  private NodeHealth health() {
    return connection.getObject().health();
  }
}
