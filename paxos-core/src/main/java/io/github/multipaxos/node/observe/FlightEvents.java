package io.github.multipaxos.node.observe;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.SnapshotId;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import jdk.jfr.Category;
import jdk.jfr.DataAmount;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;
import org.jspecify.annotations.Nullable;

/**
 * The events of a node in the JDK Flight Recorder; docs/reference/metrics.md lists them. Frequent
 * event types have a duration threshold, so that only slow operations are recorded.
 *
 * <p>These classes need the module {@code jdk.jfr}. Create events through {@link FlightRecording},
 * which also works without that module.
 */
public final class FlightEvents {

  private FlightEvents() {}

  /**
   * Starts timing a Flight Recorder event, and returns the event. Returns null if recording is
   * disabled for this event type.
   */
  private static <E extends Event> @Nullable E begun(E event) {
    if (!event.isEnabled()) {
      return null;
    }
    event.begin();
    return event;
  }

  /** The fields that all events share. */
  @Category("Paxos")
  @StackTrace(false)
  abstract static class OfNode extends Event {
    @Label("Cluster")
    final String cluster;

    @Label("Node")
    final int node;

    OfNode(FlightRecording.Source source) {
      cluster = source.cluster();
      node = source.node();
    }
  }

  /** An event that times a client operation, from the call until its future completes. */
  public abstract static class OperationEvent extends OfNode {
    @Label("Outcome")
    @Description("success, or why it failed")
    String outcome = "";

    OperationEvent(FlightRecording.Source source) {
      super(source);
    }

    /** Ends this event when {@code future} completes. */
    public void endWith(CompletableFuture<?> future) {
      future.whenComplete((result, failure) -> end(failure));
    }

    private void end(@Nullable Throwable failure) {
      end();
      if (shouldCommit()) {
        outcome = outcomeOf(failure);
        commit();
      }
    }

    private static String outcomeOf(@Nullable Throwable failure) {
      if (failure == null) {
        return "success";
      } else if (failure instanceof RejectedException rejected) {
        return "rejected: " + rejected.code().toLowerCase(Locale.ROOT);
      } else if (failure instanceof OutcomeUnknownException unknown) {
        return "unknown: " + unknown.code().toLowerCase(Locale.ROOT);
      }
      return "failed: " + failure.getClass().getName();
    }
  }

  @Name("io.github.multipaxos.Proposal")
  @Label("Proposal")
  @Description("A slow proposal, from the call to the result")
  @Threshold("100 ms")
  private static final class ProposalEvent extends OperationEvent {
    ProposalEvent(FlightRecording.Source source) {
      super(source);
    }
  }

  static @Nullable OperationEvent proposal(FlightRecording.Source source) {
    return begun(new ProposalEvent(source));
  }

  @Name("io.github.multipaxos.Read")
  @Label("Read")
  @Description("A slow read, from the call to the result")
  @Threshold("100 ms")
  private static final class ReadEvent extends OperationEvent {
    ReadEvent(FlightRecording.Source source) {
      super(source);
    }
  }

  static @Nullable OperationEvent read(FlightRecording.Source source) {
    return begun(new ReadEvent(source));
  }

  @Name("io.github.multipaxos.LogSync")
  @Label("Log Sync")
  @Description("A slow write to the log, with the sync that makes it durable")
  @Threshold("20 ms")
  static final class LogSync extends OfNode {
    @Label("Bytes")
    @DataAmount
    long bytes;

    private LogSync(FlightRecording.Source source) {
      super(source);
    }

    static @Nullable LogSync begun(FlightRecording.Source source) {
      return FlightEvents.begun(new LogSync(source));
    }

    void end(long written) {
      bytes = written;
      commit();
    }
  }

  @Name("io.github.multipaxos.Apply")
  @Label("Apply")
  @Description("The state machine was slow to apply one slot, or several while it catches up")
  @Threshold("20 ms")
  static final class Apply extends OfNode {
    @Label("Last Slot")
    long slot;

    @Label("Slots")
    long slots;

    private Apply(FlightRecording.Source source) {
      super(source);
    }

    static @Nullable Apply begun(FlightRecording.Source source) {
      return FlightEvents.begun(new Apply(source));
    }

    void end(long before, long appliedThrough) {
      slot = appliedThrough;
      slots = appliedThrough - before;
      commit();
    }
  }

  @Name("io.github.multipaxos.Election")
  @Label("Election")
  @Description("The time for which the node knew no leader; 0 if leadership was transferred")
  static final class Election extends OfNode {
    @Label("New Leader")
    int leader;

    @Label("Ballot")
    String ballot = "";

    private Election(FlightRecording.Source source) {
      super(source);
    }

    static @Nullable Election begun(FlightRecording.Source source) {
      return FlightEvents.begun(new Election(source));
    }

    void end(NodeId elected, Ballot in) {
      leader = elected.value();
      ballot = in.toString();
      commit();
    }
  }

  @Name("io.github.multipaxos.LeadershipTransfer")
  @Label("Leadership Transfer")
  @Description("The node transferred its leadership, and proposed nothing meanwhile")
  static final class LeadershipTransferEvent extends OfNode {
    @Label("Target")
    final int target;

    @Label("Succeeded")
    @Description("false if the transfer timed out, or another node became the leader")
    boolean hasSucceeded;

    private LeadershipTransferEvent(FlightRecording.Source source, NodeId to) {
      super(source);
      target = to.value();
    }

    static @Nullable LeadershipTransferEvent begun(FlightRecording.Source source, NodeId to) {
      return FlightEvents.begun(new LeadershipTransferEvent(source, to));
    }

    void end(NodeId leader) {
      hasSucceeded = leader.value() == target;
      commit();
    }
  }

  @Name("io.github.multipaxos.SnapshotWrite")
  @Label("Snapshot Write")
  @Description("The node wrote a snapshot of its state machine to the disk")
  public static final class SnapshotWrite extends OfNode {
    @Label("Slot")
    long slot;

    @Label("Bytes")
    @DataAmount
    long bytes;

    private SnapshotWrite(FlightRecording.Source source) {
      super(source);
    }

    static @Nullable SnapshotWrite begun(FlightRecording.Source source) {
      return FlightEvents.begun(new SnapshotWrite(source));
    }

    public void end(SnapshotId written) {
      slot = written.slot();
      bytes = written.bytes();
      commit();
    }
  }

  @Name("io.github.multipaxos.SnapshotTransfer")
  @Label("Snapshot Transfer")
  @Description("The node fetched a snapshot from a peer")
  static final class TransferEvent extends OfNode {
    @Label("Peer")
    final int peer;

    @Label("Slot")
    long slot;

    @Label("Bytes")
    @DataAmount
    long bytes;

    @Label("Intact")
    @Description("false if the snapshot was damaged or could not be stored")
    boolean isIntact;

    private TransferEvent(FlightRecording.Source source, NodeId from) {
      super(source);
      peer = from.value();
    }

    static @Nullable TransferEvent begun(FlightRecording.Source source, NodeId from) {
      return FlightEvents.begun(new TransferEvent(source, from));
    }

    void end(SnapshotId fetched, boolean intact) {
      slot = fetched.slot();
      bytes = fetched.bytes();
      isIntact = intact;
      commit();
    }
  }
}
