package io.github.multipaxos.benchmarks.zookeeper;

import io.github.multipaxos.benchmarks.lockservice.LockClient;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;

/** One session of ZooKeeper. */
final class CuratorClient implements LockClient {

  private static final int TIMEOUT_SECONDS = 30;

  private final CuratorFramework curator;

  private CuratorClient(CuratorFramework curator) {
    this.curator = curator;
  }

  static LockClient connect(int port) throws InterruptedException, TimeoutException {
    int ttlMillis = (int) LockService.TIME_TO_LIVE.toMillis();
    CuratorFramework curator =
        CuratorFrameworkFactory.builder()
            .connectString(ReplicaPlacement.HOST + ":" + port)
            .ensembleTracker(false) // or it would learn of the other servers and could move
            .sessionTimeoutMs(ttlMillis)
            .connectionTimeoutMs(ttlMillis)
            .retryPolicy(new RetryNTimes(10, 100))
            .build();
    curator.start();
    if (!curator.blockUntilConnected(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      curator.close();
      throw new TimeoutException(
          "no session at port " + port + " within " + TIMEOUT_SECONDS + " s");
    }
    return new CuratorClient(curator);
  }

  @Override
  public Mutex mutex(String name, String variant) throws Exception {
    String path = "/" + name;
    try {
      // Curator would create a container, which is deleted when empty and then counts from 0.
      curator.create().forPath(path);
    } catch (KeeperException.NodeExistsException e) {
      // an earlier measurement has created it
    }
    return new NumberedMutex(curator, path);
  }

  @Override
  public void put(String key, String value) throws Exception {
    byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
    try {
      curator.setData().forPath("/" + key, bytes);
    } catch (KeeperException.NoNodeException e) {
      curator.create().forPath("/" + key, bytes);
    }
  }

  @Override
  public void watch(String key, Consumer<String> listener) {
    CuratorCache cache =
        CuratorCache.build(curator, "/" + key, CuratorCache.Options.SINGLE_NODE_CACHE);
    cache
        .listenable()
        .addListener(
            CuratorCacheListener.builder()
                .forCreatesAndChanges(
                    (old, now) ->
                        listener.accept(new String(now.getData(), StandardCharsets.UTF_8)))
                .build());
    cache.start();
  }

  @Override
  public void close() {
    curator.close();
  }

  /** Curator's lock, with the sequence number of its node as the token. */
  private static final class NumberedMutex extends InterProcessMutex implements Mutex {

    private static final int SEQUENCE_DIGITS = 10;

    NumberedMutex(CuratorFramework curator, String path) {
      super(curator, path);
    }

    @Override
    public long lock() throws Exception {
      acquire();
      String path = getLockPath();
      return Long.parseLong(path.substring(path.length() - SEQUENCE_DIGITS));
    }

    @Override
    public void unlock() throws Exception {
      release();
    }
  }
}
