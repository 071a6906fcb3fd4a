package io.github.multipaxos.benchmarks.locks;

import io.github.multipaxos.benchmarks.lockservice.LockClient;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The clients of one service, which serve all cells. */
final class LockClients {

  private final LockService service;
  private final List<LockClient> clients = new ArrayList<>();
  private List<Integer> ports = List.of();
  private @Nullable WatchLoad watch;

  LockClients(LockService service) {
    this.service = service;
  }

  /** Measures a cell. The ports begin with the leader's. */
  Sample measure(
      List<Integer> currentPorts, Placement placement, Cell cell, String variant, Duration duration)
      throws Exception {
    if (!currentPorts.equals(ports)) { // the leader has changed
      disconnect();
      ports = currentPorts;
    }
    while (clients.size() < cell.clients()) {
      clients.add(service.connect(placement.port(clients.size(), ports)));
    }
    if (cell == Cell.WATCH) {
      if (watch == null) {
        watch = WatchLoad.start(clients.get(0), service.connect(Placement.watcherPort(ports)));
      }
      return watch.measure(duration);
    }
    List<LockClient.Mutex> mutexes = new ArrayList<>();
    for (int i = 0; i < cell.clients(); i++) {
      mutexes.add(clients.get(i).mutex("lock-" + i % cell.locks(), variant));
    }
    return LockLoad.measure(mutexes, cell.locks(), duration);
  }

  private void disconnect() {
    clients.forEach(LockClient::close);
    clients.clear();
    if (watch != null) {
      watch.closeWatcher();
      watch = null;
    }
  }
}
