package io.github.multipaxos.benchmarks.aeron;

import io.aeron.CommonContext;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.MinMulticastFlowControlSupplier;
import io.aeron.driver.ThreadingMode;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import io.github.multipaxos.benchmarks.system.Workload;
import java.io.File;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.SystemUtil;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Runs a media driver, an archive, a consensus module and a service, and a client while it receives
 * load.
 */
final class AeronReplica implements ReplicaAdapter {

  /** The loopback interface supports large datagrams. */
  private static final String LOG_CHANNEL = "aeron:udp?term-length=64m|mtu=8k";

  /** The maximum number of messages per poll: most of a window. */
  private static final int FRAGMENTS = 1024;

  private static final int TERM_BYTES = 16 << 20;
  private static final int SOCKET_BYTES = 2 << 20;
  private static final ErrorHandler ERRORS = e -> System.err.println("aeron: " + e);

  private final ReplicaPlacement placement;
  private final AeronPorts ports;
  private final Supplier<IdleStrategy> idle;
  private final CountingService service;
  private final Function<Workload, Supplier<byte[]>> commands;
  private @Nullable ClusteredMediaDriver member;
  private @Nullable ClusteredServiceContainer container;
  private @Nullable AeronClient client;

  private AeronReplica(
      ReplicaPlacement placement,
      Supplier<IdleStrategy> idle,
      CountingService service,
      Function<Workload, Supplier<byte[]>> commands) {
    this.placement = placement;
    this.ports = new AeronPorts(placement);
    this.idle = idle;
    this.service = service;
    this.commands = commands;
  }

  static AeronReplica start(
      ReplicaPlacement placement,
      Supplier<IdleStrategy> idle,
      CountingService service,
      Function<Workload, Supplier<byte[]>> commands) {
    AeronReplica replica = new AeronReplica(placement, idle, service, commands);
    replica.member =
        ClusteredMediaDriver.launch(replica.driver(), replica.archive(), replica.module());
    replica.container = ClusteredServiceContainer.launch(replica.container());
    return replica;
  }

  private MediaDriver.Context driver() {
    return new MediaDriver.Context()
        .aeronDirectoryName(media())
        .dirDeleteOnStart(true)
        .dirDeleteOnShutdown(true)
        .threadingMode(ThreadingMode.SHARED)
        .sharedIdleStrategy(idle.get())
        .termBufferSparseFile(true)
        .ipcTermBufferLength(TERM_BYTES)
        .socketRcvbufLength(SOCKET_BYTES)
        .socketSndbufLength(SOCKET_BYTES)
        .initialWindowLength(SOCKET_BYTES)
        .multicastFlowControlSupplier(new MinMulticastFlowControlSupplier())
        .errorHandler(ERRORS);
  }

  /** The directory for buffers shared between threads. They are files and must not use the disk. */
  private String media() {
    return placement.memoryDirectory().resolve("media").toString();
  }

  private int syncLevel() {
    return placement.durability() == DurabilityMode.FSYNC ? 1 : 0;
  }

  private Archive.Context archive() {
    return new Archive.Context()
        .archiveDir(file("archive"))
        .controlChannel(ports.archiveChannel())
        .replicationChannel(AeronPorts.anyChannel())
        .recordingEventsEnabled(false)
        .threadingMode(ArchiveThreadingMode.SHARED)
        .idleStrategySupplier(idle)
        .catalogFileSyncLevel(syncLevel())
        .fileSyncLevel(
            syncLevel()); // a position is reported only after the file has been synced up to it
  }

  private ConsensusModule.Context module() {
    return new ConsensusModule.Context()
        .clusterMemberId(placement.id())
        .clusterMembers(ports.members())
        .clusterDir(file("cluster"))
        .fileSyncLevel(syncLevel())
        .ingressChannel(CommonContext.UDP_CHANNEL)
        .isIpcIngressAllowed(true)
        .ingressFragmentLimit(FRAGMENTS)
        .logFragmentLimit(FRAGMENTS)
        .logChannel(LOG_CHANNEL)
        .replicationChannel(AeronPorts.anyChannel())
        .archiveContext(archiveClient())
        .leaderHeartbeatTimeoutNs(
            Boolean.getBoolean(ReplicatedSystem.DEFAULT_TIMEOUTS)
                ? ConsensusModule.Configuration.leaderHeartbeatTimeoutNs()
                : SystemUtil.getDurationInNanos(
                    ConsensusModule.Configuration.LEADER_HEARTBEAT_TIMEOUT_PROP_NAME,
                    TimeUnit.SECONDS.toNanos(2)))
        .idleStrategySupplier(idle)
        .errorHandler(ERRORS);
  }

  private ClusteredServiceContainer.Context container() {
    return new ClusteredServiceContainer.Context()
        .aeronDirectoryName(media())
        .clusterDir(file("cluster"))
        .archiveContext(archiveClient())
        .clusteredService(service)
        .logFragmentLimit(FRAGMENTS)
        .idleStrategySupplier(idle)
        .errorHandler(ERRORS);
  }

  private AeronArchive.Context archiveClient() {
    return new AeronArchive.Context()
        .aeronDirectoryName(media())
        .controlRequestChannel(CommonContext.IPC_CHANNEL)
        .controlResponseChannel(CommonContext.IPC_CHANNEL);
  }

  private File file(String name) {
    return placement.directory().resolve(name).toFile();
  }

  @Override
  public boolean leads() {
    return service.leads();
  }

  @Override
  public Driver driver(Workload workload) {
    CloseHelper.close(client);
    AeronClient next =
        AeronClient.start(clientContext(), workload, commands.apply(workload), idle.get());
    client = next;
    return next;
  }

  private AeronCluster.Context clientContext() {
    AeronCluster.Context context =
        new AeronCluster.Context().aeronDirectoryName(media()).errorHandler(ERRORS);
    return leads()
        ? context.ingressChannel(CommonContext.IPC_CHANNEL).egressChannel(CommonContext.IPC_CHANNEL)
        : context
            .ingressChannel(CommonContext.UDP_CHANNEL)
            .ingressEndpoints(ports.ingressEndpoints())
            .egressChannel(ports.egressChannel());
  }

  @Override
  public void close() {
    CloseHelper.closeAll(client, container, member);
  }
}
