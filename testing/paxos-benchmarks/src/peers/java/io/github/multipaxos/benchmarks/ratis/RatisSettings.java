package io.github.multipaxos.benchmarks.ratis;

import io.github.multipaxos.benchmarks.system.DurabilityMode;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.ReplicatedSystem;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The configuration of a Ratis server. */
final class RatisSettings {

  /** The maximum number of operations in flight. */
  private static final int OUTSTANDING = 1 << 20;

  private static final SizeInBytes OUTSTANDING_BYTES = SizeInBytes.valueOf("512MB");

  private RatisSettings() {}

  static RaftProperties of(ReplicaPlacement placement) {
    RaftProperties properties = new RaftProperties();
    RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.NETTY);
    NettyConfigKeys.Server.setPort(properties, placement.port(placement.id()));
    NettyConfigKeys.Server.setUseEpoll(properties, true);
    NettyConfigKeys.Client.setUseEpoll(properties, true);
    RaftServerConfigKeys.setStorageDir(properties, List.of(placement.directory().toFile()));
    log(properties, placement.durability());
    server(properties);
    RaftClientConfigKeys.Async.setOutstandingRequestsMax(properties, OUTSTANDING);
    return properties;
  }

  private static void log(RaftProperties properties, DurabilityMode durability) {
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, durability == DurabilityMode.NONE);
    // One sync covers everything written since the last one.
    RaftServerConfigKeys.Log.setForceSyncNum(properties, OUTSTANDING);
    RaftServerConfigKeys.Log.setQueueElementLimit(properties, OUTSTANDING);
    RaftServerConfigKeys.Log.setQueueByteLimit(properties, OUTSTANDING_BYTES);
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("256MB"));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("64MB"));
    // Segments stay in the heap until they are evicted; two are enough for the entries in flight.
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
    // The delay between two batches of a sender; the default is one millisecond.
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
  }

  private static void server(RaftProperties properties) {
    RaftServerConfigKeys.Write.setElementLimit(properties, OUTSTANDING);
    RaftServerConfigKeys.Write.setByteLimit(properties, OUTSTANDING_BYTES);
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    // The time for which replies are cached for retries. With the default of one minute they fill
    // the heap.
    RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ONE_SECOND);
    if (Boolean.getBoolean(ReplicatedSystem.DEFAULT_TIMEOUTS)) {
      return;
    }
    // Other processes on the same cores can delay a heartbeat for longer than the default timeout.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(3, TimeUnit.SECONDS));
  }
}
