package io.github.multipaxos.benchmarks.zookeeper;

import io.github.multipaxos.benchmarks.lockservice.LockServer;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.nio.file.Files;
import java.util.Properties;
import org.apache.zookeeper.metrics.impl.NullMetricsProvider;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Runs one server as ZooKeeper's own main class does. */
final class QuorumServer extends QuorumPeerMain implements LockServer {

  private final QuorumPeer peer;

  private QuorumServer(QuorumPeer peer) {
    this.peer = peer;
  }

  static LockServer start(ReplicaPlacement placement) throws Exception {
    System.setProperty("zookeeper.admin.enableServer", "false");
    System.setProperty("zookeeper.jmx.log4j.disable", "true");
    Files.writeString(placement.directory().resolve("myid"), String.valueOf(placement.id()));
    QuorumPeerConfig config = new QuorumPeerConfig();
    config.parseProperties(properties(placement));
    QuorumServer server = new QuorumServer(new QuorumPeer());
    new Thread(() -> server.run(config), "zookeeper-main").start();
    return server;
  }

  private static Properties properties(ReplicaPlacement placement) {
    Properties properties = new Properties();
    properties.setProperty("dataDir", placement.directory().toString());
    properties.setProperty("clientPortAddress", ReplicaPlacement.HOST);
    properties.setProperty(
        "clientPort", String.valueOf(placement.port(placement.id(), LockService.CLIENT_PORT)));
    // These three have no defaults. The values are those of ZooKeeper's sample configuration.
    properties.setProperty("tickTime", "2000");
    properties.setProperty("initLimit", "10");
    properties.setProperty("syncLimit", "5");
    properties.setProperty("metricsProvider.className", NullMetricsProvider.class.getName());
    for (int id = 1; id <= placement.replicas(); id++) {
      properties.setProperty(
          "server." + id,
          ReplicaPlacement.HOST + ":" + placement.port(id, 1) + ":" + placement.port(id, 2));
    }
    return properties;
  }

  private void run(QuorumPeerConfig config) {
    try {
      runFromConfig(config);
    } catch (Exception e) {
      System.err.println("ZooKeeper failed: " + e);
      System.exit(1);
    }
  }

  @Override
  protected QuorumPeer getQuorumPeer() {
    return peer;
  }

  @Override
  public boolean leads() {
    ZooKeeperServer active = peer.getActiveServer();
    return peer.getPeerState() == QuorumPeer.ServerState.LEADING
        && active != null
        && active.isRunning();
  }
}
