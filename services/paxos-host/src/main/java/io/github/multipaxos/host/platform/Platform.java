package io.github.multipaxos.host.platform;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.node.base.Stop;
import io.github.multipaxos.node.host.Guest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/**
 * Runs the work of one host, and connects its replicas to disk and network. With the {@link
 * HostClock}, it is all that a simulation replaces.
 */
public interface Platform extends AutoCloseable {

  interface Factory {
    /** Starts listening. {@code onFatal} is called once, some time after {@link #fatal} is set. */
    Platform open(HostOptions options, Runnable onFatal) throws IOException;
  }

  /** Gives a builder the log and the transport of a group, and makes it start its node here. */
  void place(String group, PaxosNode.Builder<?, ?> node, Guest<PaxosNode<?, ?>> guest);

  /** Runs tasks that wait for the disk, several at a time, until all have ended. None throws. */
  void runAll(List<Runnable> tasks);

  /** Returns the executor for changes of the members. It runs one task at a time, in order. */
  Executor changes();

  /** Returns the executor for the callbacks of nodes without a replica. They may block. */
  Executor callbacks();

  /** Asks another host; fails within a few seconds if that does not answer (rule F2). */
  CompletableFuture<byte[]> ask(Member host, byte[] question);

  /** Begins to answer such questions. The answerer gets the id of the host, and never blocks. */
  void answerWith(BiFunction<Integer, byte[], CompletableFuture<byte[]>> answerer);

  /** Says when calls for a main group that takes none show no mistake. The test never blocks. */
  void expectMainWhile(BooleanSupplier condition);

  /** Fails all nodes together. */
  void fail(Stop why);

  /** Runs a task that never blocks after each period, until {@link #close}. */
  void repeat(Duration period, Runnable task);

  /** Returns why all nodes were failed together. */
  Optional<Stop> fatal();

  /** Returns whether the caller is doing work that closing would have to wait for. */
  boolean isCurrent();

  /** Runs the closing of the host where {@link #isCurrent} is false. */
  void closeApart(Runnable closing);

  /** Closes all nodes at once, and refuses further ones. */
  void closeNodes();

  @Override
  void close();
}
