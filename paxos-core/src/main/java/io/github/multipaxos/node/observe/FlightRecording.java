package io.github.multipaxos.node.observe;

import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.base.NodeSettings;
import java.util.Optional;
import jdk.jfr.FlightRecorder;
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

  /**
   * Returns whether anybody has used the recorder. Until then no class of an event is loaded,
   * because the JVM generates code for each one, which delays the start of a node.
   */
  private static boolean isInUse() {
    return IS_AVAILABLE && FlightRecorder.isInitialized();
  }

  public FlightEvents.@Nullable OperationEvent proposal() {
    return isInUse() ? FlightEvents.proposal(source) : null;
  }

  public FlightEvents.@Nullable OperationEvent read() {
    return isInUse() ? FlightEvents.read(source) : null;
  }

  FlightEvents.@Nullable LogSync logSync() {
    return isInUse() ? FlightEvents.LogSync.begun(source) : null;
  }

  FlightEvents.@Nullable Apply apply() {
    return isInUse() ? FlightEvents.Apply.begun(source) : null;
  }

  FlightEvents.@Nullable Election election() {
    return isInUse() ? FlightEvents.Election.begun(source) : null;
  }

  FlightEvents.@Nullable LeadershipTransferEvent leadershipTransfer(NodeId target) {
    return isInUse() ? FlightEvents.LeadershipTransferEvent.begun(source, target) : null;
  }

  public FlightEvents.@Nullable SnapshotWrite snapshotWrite() {
    return isInUse() ? FlightEvents.SnapshotWrite.begun(source) : null;
  }

  FlightEvents.@Nullable TransferEvent snapshotTransfer(NodeId from) {
    return isInUse() ? FlightEvents.TransferEvent.begun(source, from) : null;
  }
}
