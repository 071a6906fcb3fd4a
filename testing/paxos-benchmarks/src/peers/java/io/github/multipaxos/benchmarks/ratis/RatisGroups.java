package io.github.multipaxos.benchmarks.ratis;

import io.github.multipaxos.benchmarks.system.GroupSystem;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Apache Ratis with all groups in one server. */
public final class RatisGroups implements GroupSystem {

  @Override
  public String name() {
    return "ratis";
  }

  @Override
  public String settings() {
    return "Apache Ratis, one server over gRPC; leaders spread by priorities, no wait between"
        + " appends, requests kept for retries for 1 s";
  }

  @Override
  public List<String> jvmOptions() {
    return List.of("-Dorg.apache.ratis.thirdparty.io.netty.leakDetection.level=disabled");
  }

  @Override
  public List<ReplicaAdapter> start(ReplicaPlacement placement, int groups) throws IOException {
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RatisReplica.peer(placement, placement.id()).getId())
            .setStateMachineRegistry(group -> new RatisCounter())
            .setProperties(properties(placement))
            .build();
    server.start();
    ExecutorService submitters = RatisReplica.submitters();
    List<ReplicaAdapter> replicas = new ArrayList<>();
    for (int number = 0; number < groups; number++) {
      RaftGroup group = group(placement, number);
      RaftClientReply reply =
          server.groupManagement(
              GroupManagementRequest.newAdd(ClientId.randomId(), server.getId(), 0, group, true));
      if (!reply.isSuccess()) {
        throw new IOException("Ratis does not add a group: " + reply);
      }
      replicas.add(new RatisReplica(server, group.getGroupId(), submitters));
    }
    return replicas;
  }

  private static RaftGroup group(ReplicaPlacement placement, int number) {
    List<RaftPeer> peers = new ArrayList<>();
    for (int id = 1; id <= placement.replicas(); id++) {
      int priority = id == 1 + number % placement.replicas() ? 1 : 0;
      peers.add(
          RaftPeer.newBuilder(RatisReplica.peer(placement, id)).setPriority(priority).build());
    }
    return RaftGroup.valueOf(RaftGroupId.valueOf(new UUID(1, number)), peers);
  }

  private static RaftProperties properties(ReplicaPlacement placement) {
    RaftProperties properties = RatisSettings.of(placement);
    // Over Netty, one thread of a follower would wait for the sync of each group in turn.
    RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.GRPC);
    GrpcConfigKeys.Server.setHost(properties, ReplicaPlacement.HOST);
    GrpcConfigKeys.Server.setPort(properties, placement.port(placement.id()));
    // Heartbeats share the stream of the appends, which saves a stream and a channel per follower.
    GrpcConfigKeys.Server.setHeartbeatChannel(properties, false);
    // Each group has these, and allocates the write buffer at its start.
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("4MB"));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("4MB"));
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf("512KB"));
    RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("1MB"));
    // The heartbeat is half of the least timeout. A late one should rarely cause an election.
    RaftServerConfigKeys.Rpc.setTimeoutMin(
        properties, TimeDuration.valueOf(2 * HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
    return properties;
  }
}
