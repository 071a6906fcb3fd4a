package io.github.multipaxos.node.host;

import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.identity.FoundingPermit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Tells a host what becomes of one of its nodes.
 *
 * @param <N> the type of the node, which this layer does not know
 */
public interface Guest<N> {

  /** The guest of a node without a host. */
  Guest<?> NONE = new Guest<>() {};

  /** Called before the builder's options are read. May refuse the start by throwing. */
  default void starting() throws IOException {}

  /**
   * Returns whether the log may be missing or empty although the node's options found no cluster,
   * because the host knows that its group is a new one (rule G3). Called after {@link #starting}.
   */
  default boolean mayBeNew() {
    return false;
  }

  /**
   * Returns whether the node starts without a replica (rule F1). Called after {@link #starting}.
   */
  default boolean isDeferred() {
    return false;
  }

  /** Returns whether the host may exchange the replica, because its log is empty (rule F3). */
  default boolean mayStartOver() {
    return false;
  }

  /** Returns whether the host finds a second cluster by asking, whatever its options are (F10). */
  default boolean isInFleet() {
    return false;
  }

  /**
   * Returns whether a first member with an empty log votes only after {@link NodeSlot#allowVoting}.
   */
  default boolean holdsVote() {
    return false;
  }

  /** Returns the permit that serves all groups of the host, in place of the log's (rule N16). */
  default Optional<FoundingPermit> permit() {
    return Optional.empty();
  }

  /** Returns whether a refusal under rule N13 shows that the whole host has lost its data. */
  default boolean isRefusedWithHost() {
    return true;
  }

  /** Returns why clients should not use the node. Called by any thread; never blocks. */
  default Optional<String> obstacle() {
    return Optional.empty();
  }

  /**
   * Returns whether the replica has yet to vote, so that nobody may be told that it is ready (rule
   * F8). Called by any thread; never blocks.
   */
  default boolean isJoining() {
    return false;
  }

  /**
   * Returns the highest level at which the group may be founded (rule M12); empty while the host
   * cannot tell. Called by any thread; never blocks.
   */
  default OptionalInt foundingLevel() {
    return OptionalInt.of(Versions.NEWEST_LEVEL);
  }

  /** Returns the time of the host. */
  default long nanos() {
    return System.nanoTime();
  }

  /** Returns where the application is called while the node has no replica, and so no threads. */
  default Executor callbacks() {
    return Runnable::run;
  }

  /**
   * Called before each replica starts. May refuse that by throwing.
   *
   * @param store the directory of the application's store on disk, if it has named one
   */
  default void opening(Supplier<Optional<Path>> store) throws IOException {}

  /** Called before {@link #started}, with the place of the node's replica. */
  default void placed(NodeSlot<?, ?> slot) {}

  /** Called before the start returns the node. */
  default void started(N node) {}

  /** Called if the start throws after {@link #starting}. The transport has not been closed. */
  default void startFailed(Throwable cause) {}

  /**
   * Called once, after {@link #started}, when the log and the transport are closed. Must not block.
   *
   * @param failure why the node has failed; empty if it was closed
   */
  default void stopped(Optional<String> failure) {}
}
