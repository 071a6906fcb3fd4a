package io.github.multipaxos;

import io.github.multipaxos.model.StateHash;
import java.io.IOException;
import java.io.InputStream;

/**
 * The application state that is replicated. Every replica applies the same commands in the same
 * order, so a deterministic {@code apply} leaves every replica in the same state.
 *
 * <p><b>Threading.</b> The node calls {@code apply} and runs the queries of {@link PaxosNode#read}
 * one at a time, and each call sees the effects of the calls before it. The state therefore needs
 * no locks, as long as no other code uses it. Quick commands run on the protocol thread, which
 * saves a thread switch; other commands and all queries run on the apply thread. The node chooses
 * the thread by the duration of recent calls, and may change it between any two commands. A single
 * command that blocks after a series of quick ones still stalls the protocol thread, and may cost
 * the node its leadership.
 *
 * <p><b>Divergence.</b> Replicas whose states differ are detected at run time. Every {@value
 * StateHash#EVERY_SLOTS} slots, and about once a second while slots are fewer, the replicas compare
 * hashes of the commands applied, the results of {@code apply} and {@link #digest}. Results are
 * left out between releases that declare different classes as their result. A replica that differs
 * from the majority stops and reports the slot. Without a {@code digest}, differing states are
 * detected only when {@code apply} returns different results. Implement {@code digest} if replicas
 * with different states could still return the same results, for instance because {@code apply}
 * always returns null.
 *
 * <p><b>Compared results.</b> The following values are hashed, in a result and within each other:
 *
 * <ul>
 *   <li>null, strings, boxed primitives, enums, arrays, collections, maps and optionals
 *   <li>{@code UUID}, {@code BigInteger}, {@code BigDecimal} without its scale, the dates, times,
 *       zones and amounts of {@code java.time}, {@code Date}, {@code URI}, {@code Locale}, {@code
 *       Currency}, {@code BitSet}, {@code Bytes}, and the remaining bytes of a {@code ByteBuffer}
 *   <li>records, unless their module hides them from this library
 *   <li>the protobuf messages that the result type declares, without unknown fields and extensions.
 *       Messages of the lite runtime are not hashed
 *   <li>the classes that the result type declares and that override {@code equals}. Of these, only
 *       the final fields count that are public or have a getter, and that are not transient
 * </ul>
 *
 * <p>Any other object is ignored. If the result type admits one and there is no {@code digest}, the
 * node logs a warning at its start. At most ten levels of nesting count, of which sessions take
 * two. A collection may have 1,024 elements, and divides that limit among the collections in it. Of
 * a longer list or array, the first elements count, and of a larger set or map only the size.
 * Strings and bytes count in full. A cluster below level 15 compares fewer results.
 *
 * <p><b>New releases.</b> The old release must be able to read the snapshots of the new one, both
 * on other members and after a rollback. With {@code CborSnapshots}, give a new component a default
 * value, which is not written. If you write snapshots by hand, keep writing the old format while
 * the new field is unused. Members with different values of {@link #digestOnlyVersion} do not
 * compare their states, so change nothing else in a release that raises it.
 *
 * <p><b>Moving to a {@code RecordMachine}.</b> A {@code ServiceMachine} that uses {@code CborCodec}
 * and {@code CborSnapshots} stores the same data as a {@code RecordMachine}, and can become one
 * with a rolling restart. In the new class, {@code name()} must return the name of the old service.
 * {@link #digestVersion} must return a higher number than before, because the two classes compute
 * the digest in different ways.
 *
 * @param <C> the command type, which a {@link Codec} serializes
 * @param <R> the result type; results are not serialized and need no codec
 */
public interface StateMachine<C, R> {

  /**
   * Applies one command and returns its result. The result completes the future of the {@code
   * propose} call, on the node where that call was made.
   *
   * <p>The result and the new state must depend only on the state, the command and {@code at}: no
   * clock, no random numbers, no files but those of its {@link DiskState}, no iteration in hash
   * order. For an invalid command, return an error result instead of throwing an exception. After
   * an exception the state of the replica is unknown, so the node stops and reports the slot; the
   * same happens on every replica.
   *
   * <p>The caller uses the result on another thread. Return a copy or an immutable value, never an
   * object that later commands change.
   *
   * @param command the command
   * @param at the position of the command in the log, and the {@linkplain Moment#timeMillis()
   *     replicated clock}
   */
  R apply(C command, Moment at);

  /** The value that {@link #digest} returns if the state machine has no digest. */
  long NO_DIGEST = Long.MIN_VALUE;

  /**
   * Returns a hash of the state: equal on replicas whose states are equal, and most likely
   * different otherwise. Optional. With a digest, divergence is detected even if all replicas
   * return the same results.
   *
   * <p>Called after every {@value StateHash#EVERY_SLOTS} applied slots, and in between about once a
   * second, so it must be cheap: update the hash incrementally in {@code apply}, for instance as
   * the sum of the hashes of all entries. Do not use {@code hashCode()} on anything that may
   * contain an enum, an array or an object without {@code equals}: it differs between processes.
   *
   * <p>Adding a digest in a later release needs no new {@link #digestVersion}; changing an existing
   * digest does.
   */
  default long digest() {
    return NO_DIGEST;
  }

  /**
   * Returns a version number that identifies how {@link #digest} and the results of {@link #apply}
   * are computed. Divergence detection compares only replicas with the same number. Must be
   * constant while the node runs.
   *
   * <p>While releases with different versions run, neither their digests nor their results are
   * compared. The keys of the tables of a {@code TableMachine} still are. So prefer the narrower
   * means: a release that changes the effect or the result of a command needs a new {@link
   * #newestCommandVersion}, and one that changes how the digest is computed a new {@link
   * #digestOnlyVersion}.
   */
  default int digestVersion() {
    return 0;
  }

  /**
   * Returns the version of {@link #digest} alone. The default is {@link #digestVersion}. A release
   * that changes only results may go on returning the earlier number here, so that digests are
   * still compared while it is deployed.
   *
   * <p>The node asks again after each call of {@code digest}. A digest that covers an earlier
   * state, because hashing takes long, can thus name that state here. Only equal numbers are
   * compared.
   */
  default int digestOnlyVersion() {
    return digestVersion();
  }

  /**
   * Returns the newest version of the commands that this release of the application supports. The
   * first release has version 1. Must be constant while the node runs.
   *
   * <p>Increase this version in a release that adds a command or a field, or changes the effect of
   * an existing command. {@link PaxosNode#commandVersion} and {@link Moment#commandVersion} return
   * the cluster's active version, which is raised only after all members support the new one. While
   * the old version is active, do not propose commands of the new version. Until the new version is
   * active, keep the behavior of existing commands and the snapshot format unchanged, because other
   * nodes may still run the previous release. To know which snapshot format to write, save {@link
   * Moment#commandVersion} in a field in each call of {@code apply}, and use the format of that
   * version. These rules allow a rolling upgrade without downtime, during which each node can be
   * rolled back to the previous release.
   *
   * <p>The default is {@link #oldestCommandVersion}.
   */
  default int newestCommandVersion() {
    return oldestCommandVersion();
  }

  /**
   * Returns the oldest version of the commands whose code this release still has; 1 by default.
   * Raise it in the release that deletes a migration, or the behavior of an earlier version. Only
   * the {@linkplain #innermost innermost} state machine is asked.
   *
   * <p>A node then stops, with its data intact, before it applies a command of a lower version, or
   * restores a snapshot or backup of one. So deploy this release only after every member has taken
   * a snapshot at this version. The members of a {@code TableMachine} do that by themselves. For
   * any other state machine, take two snapshots on each member, with a command in between, so that
   * a new member does not get the old log.
   *
   * <p>A new cluster begins at this version or a later one. If that fails because a first member is
   * down, commands are rejected until the cluster has been upgraded.
   */
  default int oldestCommandVersion() {
    return 1;
  }

  /**
   * Returns the command version that a new cluster takes without waiting for {@link
   * PaxosConfig#upgradeDelay}, if all its members support it. It cannot then go back to a release
   * that does not. Only the {@linkplain #innermost innermost} state machine is asked.
   *
   * <p>The default is 1, or the newest version if {@link #oldestCommandVersion} is above 1. A
   * version below the oldest one counts as the oldest.
   */
  default int foundingCommandVersion() {
    return oldestCommandVersion() > 1 ? newestCommandVersion() : 1;
  }

  /**
   * Captures the current state, so that the commands applied so far can be removed from the log.
   * Never called in the middle of a batch of commands, and must return quickly: copy small
   * structures, and share immutable ones.
   *
   * <p>Another thread writes the returned snapshot while {@code apply} continues. The snapshot must
   * contain the state as it is now, so it must use a copy and never the fields or collections that
   * {@code apply} changes: {@code var copy = new TreeMap<>(entries); return out -> write(copy,
   * out);}.
   *
   * <p>Write a version number first, and write entries in sorted order: replicas that have applied
   * the same commands should produce the same bytes.
   */
  Snapshot snapshot();

  /**
   * Returns the state machine that holds the application's state. The default returns {@code this};
   * a state machine that wraps another one returns the {@code innermost()} of the wrapped one.
   *
   * <p>A node refuses to start if the returned object was used by an earlier node, because
   * replaying the log would apply the commands to that object twice.
   *
   * <p>Two state machines are of the same <em>kind</em> if they have the same wrappers. A {@code
   * TableMachine}, a {@code RecordMachine}, a {@code ServiceMachine} and the lock service all run
   * in {@code OwningSessions}, and so have the same kind. A node refuses the data and the
   * connections of another kind, but a {@link Backup} without wrappers may gain sessions. Both
   * checks are off if you give the node a codec of your own in place of the wrapper's codec, or
   * around it.
   *
   * <p>A node records its kind in the file {@code fact-kind} in its data directory, and also in
   * snapshots and backups. A custom log stores the kind only if it implements {@code facts()}. If a
   * directory has no recorded kind yet, starting the wrong program on it may record the wrong kind.
   * To repair this, stop the node and delete {@code fact-kind}.
   *
   * <p>These members can connect without a check of their kind: witnesses, members whose library is
   * older than the check, members that are reachable only through another member, members whose
   * outermost wrapper is one of your own, and members whose custom transport does not pass the
   * node's own {@code PeerMemory} to {@code Handshake}. If one of them has the wrong wrappers and
   * proposes a command, the others misread that command or stop. If they stop, you must skip the
   * command.
   *
   * <p>You may write a wrapper of your own, for example to convert stored data from one kind to
   * another. The node cannot see which of the library's wrappers are inside it, so it can accept
   * data of another kind, and then overwrites the recorded kind. Keep a wrapper that converts data
   * until every member has taken a snapshot of the converted state.
   */
  default StateMachine<?, ?> innermost() {
    return this;
  }

  /**
   * Replaces the whole state with the state in a snapshot. If the node has a snapshot at startup,
   * the thread that starts the node calls this method before any command is applied. The apply
   * thread calls it when this replica catches up from a peer's snapshot. The checksum of the
   * snapshot has been verified. A node without a {@link DiskState} votes during either call.
   *
   * @throws IOException if the snapshot cannot be read. The node then stops and reports the
   *     exception's message. It also stops if this method hides an exception of {@code in}
   */
  void restore(InputStream in) throws IOException;
}
