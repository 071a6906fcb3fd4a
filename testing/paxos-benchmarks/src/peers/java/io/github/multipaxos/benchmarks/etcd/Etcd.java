package io.github.multipaxos.benchmarks.etcd;

import io.github.multipaxos.benchmarks.lockservice.LockClient;
import io.github.multipaxos.benchmarks.lockservice.LockServer;
import io.github.multipaxos.benchmarks.lockservice.LockService;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import java.io.IOException;
import java.util.Optional;

/** The {@code etcd} in the PATH, with the lock service of its gRPC API. */
public final class Etcd implements LockService {

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public String settings() {
    return EtcdServer.version()
        + " with its defaults; the Lock, KV and Watch services through jetcd";
  }

  @Override
  public Optional<String> missing() {
    return EtcdServer.program().isPresent()
        ? Optional.empty()
        : Optional.of(
            "there is no etcd in the PATH; install it, for example as etcd-server in Debian");
  }

  @Override
  public LockServer start(ReplicaPlacement placement) throws IOException {
    return EtcdServer.start(placement);
  }

  @Override
  public LockClient connect(int port) throws Exception {
    return JetcdClient.connect(port);
  }
}
