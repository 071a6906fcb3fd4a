package io.github.multipaxos.benchmarks.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import io.etcd.jetcd.watch.WatchEvent;
import io.github.multipaxos.benchmarks.lockservice.LockClient;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One connection to etcd, with a lease that is kept alive. */
final class JetcdClient implements LockClient {

  private static final int TIMEOUT_SECONDS = 30;

  private final Client client;
  private final long lease;

  private JetcdClient(Client client, long lease) {
    this.client = client;
    this.lease = lease;
  }

  static LockClient connect(int port) throws Exception {
    Client client = Client.builder().endpoints(EtcdServer.url(port)).build();
    long lease =
        client
            .getLeaseClient()
            .grant(LockService.TIME_TO_LIVE.toSeconds())
            .get(TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .getID();
    client.getLeaseClient().keepAlive(lease, Observers.observer(renewed -> {}));
    return new JetcdClient(client, lease);
  }

  @Override
  public Mutex mutex(String name, String variant) {
    ByteSequence lock = bytes(name);
    return new Mutex() {
      private ByteSequence key = ByteSequence.EMPTY;

      @Override
      public long lock() throws Exception {
        LockResponse response = client.getLockClient().lock(lock, lease).get();
        key = response.getKey();
        return response.getHeader().getRevision();
      }

      @Override
      public void unlock() throws Exception {
        client.getLockClient().unlock(key).get();
      }
    };
  }

  @Override
  public void put(String key, String value) throws Exception {
    client.getKVClient().put(bytes(key), bytes(value)).get();
  }

  @Override
  public void watch(String key, Consumer<String> listener) throws Exception {
    CompletableFuture<Boolean> created = new CompletableFuture<>();
    client
        .getWatchClient()
        .watch(
            bytes(key),
            WatchOption.builder().withCreateNotify(true).build(),
            response -> {
              created.complete(true);
              for (WatchEvent event : response.getEvents()) {
                listener.accept(event.getKeyValue().getValue().toString(StandardCharsets.UTF_8));
              }
            });
    created.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    client.close();
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }
}
