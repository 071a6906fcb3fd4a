package io.github.multipaxos.spring;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Three members of the coordination service in memory. */
public final class TestCluster implements AutoCloseable {

  private final MemoryNetwork network = MemoryNetwork.threaded();
  private final List<Coordination> members = new ArrayList<>();

  public TestCluster(ClientOptions options) throws IOException {
    Settings quick = Settings.of(Map.of("election-timeout", "500ms", "close-timeout", "0"));
    for (int id = 1; id <= 3; id++) {
      int self = id;
      members.add(
          Coordination.start(
              options,
              node ->
                  node.settings(quick)
                      .self(self)
                      .members("1=a:1,2=b:1,3=c:1")
                      .log(MemoryLog.threaded(new MemoryDisk(self)))
                      .transport(network.newTransport())));
    }
    members.forEach(it -> it.endpoint().orElseThrow().node().whenReady().join());
  }

  public Coordination member(int id) {
    return members.get(id - 1);
  }

  public void isolate(int id) {
    network.isolate(
        NodeId.of(id),
        IntStream.rangeClosed(1, 3).filter(it -> it != id).mapToObj(NodeId::of).toList());
  }

  public void heal() {
    network.healAll();
  }

  @Override
  public void close() {
    heal();
    members.stream().map(it -> it.client().closeAsync()).toList().forEach(CompletableFuture::join);
    members.forEach(Coordination::close);
  }
}
