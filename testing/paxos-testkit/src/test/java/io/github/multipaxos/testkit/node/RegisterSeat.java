package io.github.multipaxos.testkit.node;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.register.WriteOnceRegister;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.util.introspection.FieldSupport;

/** One member's place in a {@link RegisterCluster}: its disk, and the node that runs there. */
final class RegisterSeat {

  private final NodeId id;
  private final RegisterCluster cluster;
  private final MemoryDisk disk = new MemoryDisk();
  private volatile WriteOnceRegister<String> register;

  RegisterSeat(NodeId id, RegisterCluster cluster) {
    this.id = id;
    this.cluster = cluster;
    this.register = start();
  }

  private WriteOnceRegister<String> start() {
    WriteOnceRegister.Builder<String> builder =
        WriteOnceRegister.builder(Codec.strings())
            .self(id.value())
            .cluster(cluster.name())
            .members(cluster.members())
            .log(cluster.runner().newLog(disk))
            .transport(cluster.runner().newTransport())
            .config(Cluster.shortTimes().build());
    // The API of a register has no way to the builder of its node, nor to its clock.
    cluster
        .runner()
        .place(FieldSupport.extraction().fieldValue("node", PaxosNode.Builder.class, builder), id);
    try {
      return builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The process and the machine it runs on are gone, and what was not synced with them. */
  void losePower() {
    cluster.isolate(id);
    disk.cutPower();
    register.close();
  }

  /** Starts the node again, on what its disk has kept. */
  void restart() {
    cluster.network().healAll();
    register = start();
  }

  void close() {
    register.close();
  }

  NodeId id() {
    return id;
  }

  /** Returns the node of the moment; a closed one if it has lost power. */
  WriteOnceRegister<String> register() {
    return register;
  }

  boolean leads() {
    return register.details().role() == Role.LEADER;
  }

  /** Returns the claims that its disk has, in the order of the votes for them. */
  List<String> durableClaims() {
    List<String> claims = new ArrayList<>();
    for (LogRecord record : disk.durableRecords()) {
      if (record instanceof LogRecord.Voted voted
          && voted.vote().decree() instanceof Decree.CommandBatch batch) {
        batch.commands().forEach(command -> claims.add(command.payload().toUtf8()));
      }
    }
    return claims;
  }

  OperationResult decide(String key, String value) {
    return OperationResult.of(register.decide(key, value));
  }

  OperationResult decide(String key, String value, Duration timeout) {
    return OperationResult.of(register.decide(key, value, timeout));
  }

  OperationResult read(String key) {
    return OperationResult.of(register.read(key));
  }
}
