package io.github.multipaxos.replica.member;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.run.HostHandle;
import io.github.multipaxos.node.handle.StatusPort;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a host that is a witness in each of its groups. */
final class WitnessHost {

  private WitnessHost() {}

  static void run(String cluster, Settings settings, List<String> groups)
      throws IOException, InterruptedException {
    StatusPort.check(settings);
    Runnable closeStatus = () -> {};
    try (PaxosHost host = PaxosHost.builder().cluster(cluster).joins().settings(settings).start()) {
      Runnable release = HostHandle.of(host).holdReadiness();
      closeStatus = StatusPort.ofHost(host, settings);
      start(host.main());
      host.startGroups(groups, (name, group) -> start(group));
      release.run();
      Optional<String> failure = host.awaitStop();
      if (failure.isPresent()) {
        throw new IOException("the witness has stopped: " + failure.get());
      }
    } finally {
      closeStatus.run();
    }
  }

  private static PaxosNode<?, ?> start(Consumer<PaxosNode.Builder<?, ?>> group) throws IOException {
    PaxosNode.Builder<?, ?> witness = PaxosNode.witness();
    group.accept(witness);
    return witness.start();
  }
}
