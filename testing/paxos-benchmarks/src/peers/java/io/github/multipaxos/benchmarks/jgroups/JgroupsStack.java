package io.github.multipaxos.benchmarks.jgroups;

import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.IntStream;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;
import org.jgroups.stack.Protocol;

/** The JGroups protocol stack, from the transport upwards: that of the library's demo, tuned. */
final class JgroupsStack {

  /** The queue size, at least the largest window: a proposal fails if the queue is full. */
  private static final int QUEUED = 1 << 20;

  /** The number of log entries kept in memory until they are applied; more than a large window. */
  private static final int CACHED = 1 << 16;

  /** Large enough to avoid snapshots during a measurement, because a snapshot rewrites the log. */
  private static final long LOG_BYTES = 64L << 30;

  private static final int CREDIT_BYTES = 16 << 20;

  private JgroupsStack() {}

  static List<Protocol> of(ReplicaPlacement placement) throws UnknownHostException {
    return List.of(
        tcp(placement),
        discovery(placement),
        new MERGE3().setMinInterval(1000).setMaxInterval(3000),
        new FD_ALL3(),
        new VERIFY_SUSPECT2(),
        new NAKACK2().useMcastXmit(false),
        new UNICAST3(),
        new STABLE().setMaxBytes(CREDIT_BYTES),
        new NO_DUPES(),
        new GMS().setJoinTimeout(1000).printLocalAddress(false),
        new UFC().setMaxCredits(CREDIT_BYTES),
        new MFC().setMaxCredits(CREDIT_BYTES),
        new FRAG4(),
        new ELECTION(),
        raft(placement),
        new REDIRECT());
  }

  private static TCP tcp(ReplicaPlacement placement) throws UnknownHostException {
    TCP tcp =
        new TCP()
            .setBindAddress(InetAddress.getByName(ReplicaPlacement.HOST))
            .setBindPort(placement.port(placement.id()))
            .setPortRange(0)
            // RAFT has its own queue and batches: it sends messages directly to the socket,
            .setBundlerType("no-bundler")
            // and received messages go directly to its queue, without another thread.
            .setMessageProcessingPolicy("direct");
    tcp.enableSuspectEvents(true); // detects a crashed process immediately
    tcp.tcpNodelay(true);
    return tcp;
  }

  private static TCPPING discovery(ReplicaPlacement placement) {
    List<InetSocketAddress> members =
        IntStream.rangeClosed(1, placement.replicas())
            .mapToObj(id -> new InetSocketAddress(ReplicaPlacement.HOST, placement.port(id)))
            .toList();
    return new TCPPING().initialHosts(members).portRange(0);
  }

  private static RAFT raft(ReplicaPlacement placement) {
    RAFT raft =
        new RAFT()
            .raftId(String.valueOf(placement.id()))
            .members(
                IntStream.rangeClosed(1, placement.replicas()).mapToObj(String::valueOf).toList())
            .logDir(placement.directory().toString())
            .logUseFsync(placement.durability() == DurabilityMode.FSYNC)
            .maxLogSize(LOG_BYTES)
            .maxLogCacheSize(CACHED);
    raft.setValue("processing_queue_max_size", QUEUED); // has no setter
    return raft;
  }
}
