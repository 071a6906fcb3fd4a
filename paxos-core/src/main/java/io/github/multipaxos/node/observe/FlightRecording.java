package io.github.multipaxos.node.observe;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeSettings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates the {@link FlightEvents} of a node and starts timing them. The methods return null if
 * recording is disabled for the event type, or if the Java runtime has no Flight Recorder.
 *
 * <p>While recording is disabled, each method takes only a few nanoseconds.
 */
public final class FlightRecording {

  /** Whether {@link FlightEvents} can be loaded. */
  private static final boolean IS_AVAILABLE = isAvailable();

  private final Source source;

  /** The node that emitted a Flight Recorder event. */
  record Source(String cluster, int node) {}

  public FlightRecording(NodeSettings<?, ?> settings) {
    source = new Source(settings.cluster().name(), settings.self().value());
  }

  private static boolean isAvailable() {
    Optional<Module> recorder = ModuleLayer.boot().findModule("jdk.jfr");
    return recorder.filter(FlightRecording.class.getModule()::canRead).isPresent();
  }

  public FlightEvents.@Nullable OperationEvent proposal() {
    return IS_AVAILABLE ? FlightEvents.proposal(source) : null;
  }

  public FlightEvents.@Nullable OperationEvent read() {
    return IS_AVAILABLE ? FlightEvents.read(source) : null;
  }

  FlightEvents.@Nullable LogSync logSync() {
    return IS_AVAILABLE ? FlightEvents.LogSync.begun(source) : null;
  }

  FlightEvents.@Nullable Apply apply() {
    return IS_AVAILABLE ? FlightEvents.Apply.begun(source) : null;
  }

  FlightEvents.@Nullable Election election() {
    return IS_AVAILABLE ? FlightEvents.Election.begun(source) : null;
  }

  FlightEvents.@Nullable LeadershipTransferEvent leadershipTransfer(NodeId target) {
    return IS_AVAILABLE ? FlightEvents.LeadershipTransferEvent.begun(source, target) : null;
  }

  public FlightEvents.@Nullable SnapshotWrite snapshotWrite() {
    return IS_AVAILABLE ? FlightEvents.SnapshotWrite.begun(source) : null;
  }

  FlightEvents.@Nullable TransferEvent snapshotTransfer(NodeId from) {
    return IS_AVAILABLE ? FlightEvents.TransferEvent.begun(source, from) : null;
  }
}
