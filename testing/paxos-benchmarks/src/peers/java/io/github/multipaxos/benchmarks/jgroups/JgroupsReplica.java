package io.github.multipaxos.benchmarks.jgroups;

import io.github.multipaxos.benchmarks.system.Completions;
import io.github.multipaxos.benchmarks.system.Driver;
import io.github.multipaxos.benchmarks.system.ReplicaAdapter;
import io.github.multipaxos.benchmarks.system.ReplicaPlacement;
import io.github.multipaxos.benchmarks.system.Workload;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jgroups.JChannel;
import org.jgroups.raft.Options;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Runs one member and sends operations through {@code RaftHandle}, which forwards them to the
 * leader.
 */
final class JgroupsReplica implements ReplicaAdapter {

  private static final String GROUP = "benchmark";
  private static final Logger LOGGER = Logger.getLogger("org.jgroups");

  /** Commands return no result. */
  private static final Options NO_RESULT = Options.create(true);

  private final JChannel channel;
  private final RaftHandle handle;
  private final Function<Workload, Supplier<byte[]>> commands;
  private final Options options;

  private JgroupsReplica(
      JChannel channel,
      RaftHandle handle,
      Function<Workload, Supplier<byte[]>> commands,
      Options options) {
    this.channel = channel;
    this.handle = handle;
    this.commands = commands;
    this.options = options;
  }

  static JgroupsReplica start(ReplicaPlacement placement) throws Exception {
    return start(placement, new JgroupsCounter(), Workload::payloads, NO_RESULT);
  }

  static JgroupsReplica start(
      ReplicaPlacement placement,
      StateMachine machine,
      Function<Workload, Supplier<byte[]>> commands,
      Options options)
      throws Exception {
    LOGGER.setLevel(Level.WARNING);
    JChannel channel = new JChannel(JgroupsStack.of(placement));
    channel.name(String.valueOf(placement.id()));
    RaftHandle handle = new RaftHandle(channel, machine);
    channel.connect(GROUP);
    return new JgroupsReplica(channel, handle, commands, options);
  }

  @Override
  public boolean leads() {
    return handle.isLeader();
  }

  @Override
  public Driver driver(Workload workload) {
    Supplier<byte[]> payloads = commands.apply(workload);
    return new Driver() {
      @Override
      public void propose(long startNanos, int operations) {
        begin(
            workload.proposals(),
            startNanos,
            operations,
            () -> {
              byte[] payload = payloads.get();
              return handle.setAsync(payload, 0, payload.length, options);
            });
      }

      @Override
      public void read(long startNanos, int operations) {
        byte[] question = JgroupsCounter.QUESTION;
        begin(
            workload.reads(),
            startNanos,
            operations,
            () -> handle.getAsync(question, 0, question.length, null));
      }
    };
  }

  private static void begin(
      Completions completions, long startNanos, int operations, RaftCall operation) {
    BiConsumer<byte @Nullable [], @Nullable Throwable> recordResult =
        (result, failure) -> {
          if (failure == null) {
            completions.completed(startNanos, 1);
          } else {
            completions.failed(1, failure);
          }
        };
    for (int i = 0; i < operations; i++) {
      try {
        operation.begin().whenComplete(recordResult);
      } catch (Exception e) {
        completions.failed(1, e); // there is no leader
      }
    }
  }

  /** A call of the library. */
  private interface RaftCall {
    CompletableFuture<byte[]> begin() throws Exception;
  }

  @Override
  public void close() {
    channel.close();
  }
}
