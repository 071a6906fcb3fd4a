package io.github.multipaxos;

import io.github.multipaxos.files.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * The part of a state machine's state that is kept in files, such as a RocksDB database. Pass it to
 * {@link PaxosNode.Builder#diskState}. Without that, a restarted node applies its log again to
 * files that already have its effects.
 *
 * <p>A snapshot then consists of the store's files and of what {@link StateMachine#snapshot}
 * writes. The files belong to the node: at a start it replaces them with those of its newest
 * snapshot, or with nothing, and applies the log since. It does so only when that snapshot and the
 * log are complete. Implement {@link #ownDirectory}, so that the first start erases no existing
 * files. Without it, the node can only save those that {@link #linkInto} provides.
 *
 * <p>A store that also implements {@link #open} and {@link #endSlot} keeps its files at a start,
 * and receives only the commands that it lacks; {@link StateMachine#restore} is then not called. A
 * mark must never be durable before its data. A store without marks need not sync anything.
 *
 * <p>All methods but {@link #flush} and {@link #verify} are called one at a time, and never during
 * {@code apply} or a query. The application closes the store, after it has closed the node. Closing
 * the node waits only five seconds for a call, so the store's own {@code close} must wait for it or
 * be safe during it.
 *
 * <p>A node with a store does not check whether a new release can read the types of the state.
 *
 * <p>A wrapper around a store must forward the optional methods too.
 *
 * <h2>Files that are already in the store</h2>
 *
 * <p>At its first start with a store, a node may be unable to tell whether the files come from its
 * own earlier run. That happens if the store has no {@link #ownDirectory}, or if the node has
 * written to its log but has no snapshot yet. The node then saves the files under {@code
 * earlier-store-*} in the data directory, logs a warning, and erases the store.
 *
 * <p>With a custom log, these protections apply only until the node first writes to the log. The
 * saved files then go into the JVM's temporary directory, so move them to a safe place if you need
 * them.
 *
 * <h2>A start from a mark</h2>
 *
 * <p>If {@code restore} fills caches, fill them in {@link #open} too. After a crash, the store may
 * be ahead of the node's own log. Until the log has caught up, the node is not ready, and reads
 * wait. Watches that resume before the mark get a gap.
 *
 * <p>If a replica has diverged, copy its store to a safe place before you repair it, because it may
 * be the one with the correct state. If you then delete its snapshots, delete its store too.
 * Otherwise it could continue from the mark in the diverged store.
 *
 * <h2>Sessions and other wrappers</h2>
 *
 * <p>Only snapshots have the state of a wrapper, so each start restores the store. To spare that
 * start the replay, closing the node takes a snapshot, and waits for it within {@link
 * PaxosConfig#closeTimeout}. It takes none if the store is on another mount than the log, if the
 * snapshot would copy more than 256 MiB, if the disk is full, or if snapshots are taken only on
 * request. Neither does it while the state is in doubt, as that of a new release is until a
 * majority runs the release.
 *
 * <h2>Long reads</h2>
 *
 * <p>No command is applied while a query runs, so a long query delays every write. Use a
 * linearizable query only to open an iterator that is a snapshot of the store, and read that
 * iterator on your own thread. The result is linearizable, and commands are applied meanwhile.
 * {@code RocksStore.scan} in the example {@code paxos-rocksdb} works like this.
 *
 * <p>The node may restore the store during such a read. Close the open iterators in {@link
 * #restoreFrom}, and repeat the read with the new state, so the reader must have no side effects.
 * Let the caller close the iterators in all other cases, because a query can run twice, or after
 * its read has timed out.
 *
 * <h2>Moving a state from the heap to a store</h2>
 *
 * <p>A cluster with a plain state machine can gain a store in a new release of the application, one
 * member at a time. Members that still run the old release would stop if they received a snapshot
 * with files. So the new release must write snapshots in the old format until all members are
 * upgraded:
 *
 * <ol>
 *   <li>Declare a new {@linkplain StateMachine#newestCommandVersion command version} in the new
 *       release.
 *   <li>While the old command version is active, let {@link StateMachine#snapshot} write the state
 *       in the old format, and let {@link #linkInto} provide no files.
 *   <li>When {@link StateMachine#restore} gets a snapshot in the old format, let it load the data
 *       into the store. The store is empty at that point, because the node has first called {@link
 *       #restoreFrom} with an empty directory.
 * </ol>
 *
 * <h2>Disk space</h2>
 *
 * <p>A file that the store deletes keeps its space as long as a snapshot links to it. The node
 * normally keeps two snapshots. Without hard links, each snapshot copies the whole store, and the
 * node waits with the next until the log has grown by the size of the store. With a custom log, the
 * node always copies the files, and keeps temporary copies in {@code java.io.tmpdir}. After {@code
 * paxos restore} or {@code paxos recover}, it copies them at each start without a mark, until it
 * has taken its next snapshot.
 *
 * <p>A member that has fallen far behind fetches a snapshot. It skips files that it already has,
 * but replicas rarely have identical files. So it needs free space for the whole snapshot and one
 * segment of the log, beside its old store and its old snapshots. If the store is on another mount,
 * that mount needs space for the whole snapshot too. {@link PaxosConfig#transferBytesPerSecond}
 * limits the speed of the fetch.
 *
 * <h2>Damaged files</h2>
 *
 * <p>The node verifies the files of its snapshots in the background, after each start and once a
 * day. It reads at most 10 MiB or ten files a second. If it finds damage in the newest snapshot, it
 * stops. After a restart, it repairs the snapshot from the store, uses an older one, or fetches one
 * from another member.
 *
 * <p>In a cluster of one member, you must restore a backup if the restart does not help. The node
 * adds {@code .damaged} to the name of a file that it considers damaged. If that file turns out to
 * be intact, remove the suffix instead.
 *
 * <p>If the store itself is damaged, stop the node, move the store's files away, and restart it. If
 * the error returns, the node's snapshots may be damaged too, and it needs the state of another
 * member:
 *
 * <ol>
 *   <li>Stop every member whose store is damaged, and make sure that the healthy members are
 *       running. Otherwise the node could fetch a damaged snapshot.
 *   <li>On the damaged node, move the store's files away again. Move the files {@code snapshot-*}
 *       and {@code file-*} out of its data directory, and restart it.
 *   <li>Repeat that for each other member that you have stopped.
 * </ol>
 *
 * <p>A node that logs {@code leaves the store on disk untouched} is waiting for disk space, or for
 * a snapshot or lost records from another member. If no member has a healthy store, move the
 * store's files to a safe place, and restore a backup from before the damage.
 *
 * <h2>Limits</h2>
 *
 * <p>The list of a snapshot's files may have 16 MiB, which is enough for about 250,000 files.
 */
public interface DiskState {

  /**
   * Puts the store's files into an empty directory, so that they hold the effects of all commands
   * applied so far. Called between two slots, and commands wait for it. The node syncs the files.
   *
   * <p>{@linkplain #linkOrCopy Link} the files that never change again, and copy the others. The
   * node reads only the files that its snapshots do not have yet. Subdirectories are allowed, but
   * empty ones are not kept; RocksDB needs one, because it creates the directory of a checkpoint
   * itself.
   *
   * <p>No files mean an empty store. The node takes no such snapshot while {@link #ownDirectory}
   * has a file with content, so an empty store that has a mark or a lock file there provides a file
   * too, which may be empty.
   *
   * <p>A store without {@link #ownDirectory} is also asked before and after its first {@link
   * #restoreFrom}, and may throw then if it is new.
   *
   * @throws IOException if the files cannot be provided. The node continues, and tries again later
   */
  void linkInto(Path directory) throws IOException;

  /**
   * Replaces the whole content of the store with the files that {@link #linkInto} has provided,
   * perhaps on another node. An empty directory means an empty store. Called before {@link
   * StateMachine#restore}. The store may be in any state, also that of an interrupted call, after
   * which {@link #open} must not return the mark of content that is partly gone.
   *
   * <p>The files may be hard links into a snapshot: link those that the store never changes, and
   * copy the others. Their contents are durable, also after {@link #linkOrCopy}. A store that has
   * marks must sync its own copies and the new names before a mark can become durable. The
   * directory is deleted when this method returns.
   *
   * @throws IOException if the store cannot be replaced. The node stops, unless the disk is full:
   *     it then calls this method again later
   */
  void restoreFrom(Path directory) throws IOException;

  /**
   * Opens the store, and returns the mark of the last {@link #endSlot} whose effects it holds.
   * Called once, before all other methods but {@link #ownDirectory}. Return nothing if the store is
   * new or damaged: {@link #restoreFrom} follows then.
   *
   * <p>The node skips the commands up to the mark only if the store holds the whole state: {@link
   * StateMachine#snapshot} returns {@link Snapshot#NONE}, and the state machine is not wrapped, for
   * instance for sessions. Otherwise it restores the store, as if there were no mark.
   *
   * @throws IOException if the store must not be used, for instance because another process has
   *     opened it. The node does not start
   */
  default Optional<byte[]> open() throws IOException {
    return Optional.empty();
  }

  /**
   * Writes the effects of all commands since the previous call and {@code mark}, in one atomic
   * write. Called after the last command of each slot, and after a restore. A power cut may undo
   * the latest writes, but only whole ones, and none without all later ones.
   *
   * <p>A slot has many commands. Each must see the effects of those before it, which are not
   * written yet.
   *
   * @param slot the slot that ends
   * @param mark under 100 bytes, which identify the slot and the history that led to it
   * @throws IOException if the write fails. The node stops
   */
  default void endSlot(long slot, byte[] mark) throws IOException {}

  /**
   * Does slow work ahead of {@link #linkInto}, such as writing buffers to files, so that commands
   * wait less. Called on a background thread while commands are applied, but never during {@link
   * #restoreFrom}. A failure is only logged.
   */
  default void flush() throws IOException {}

  /**
   * Checks files that {@link #linkInto} has provided, by the store's own checksums. The node can
   * detect only the damage that comes later; earlier damage would reach backups and other members.
   * Called on a background thread before the snapshot is stored, possibly during any other call.
   *
   * @param directory has all files of the snapshot, which must not be changed
   * @param names the relative names of those that the previous snapshot lacks
   * @throws IOException if a file is damaged. The node takes no snapshot, continues, and tries
   *     again later
   */
  default void verify(Path directory, Set<String> names) throws IOException {}

  /**
   * Returns the directory whose content {@link #restoreFrom} erases, which need not exist yet. May
   * be called before {@link #open}; a store that returns one creates nothing there before that.
   *
   * <p>A node then refuses to start if it finds files there that it has never restored. It also
   * repairs a damaged snapshot from them if the store has no mark, and warns if they are on another
   * file system than its log.
   */
  default Optional<Path> ownDirectory() {
    return Optional.empty();
  }

  /**
   * Creates a hard link to a file that never changes again. Copies the file if no link is possible,
   * as between two file systems, and syncs the copy's content, except in {@link #linkInto}, after
   * which the node does. The new name is durable when its directory is synced.
   *
   * @param file the existing file
   * @param link the new name, which must not exist
   */
  static void linkOrCopy(Path file, Path link) throws IOException {
    FileTrees.linkOrCopy(file, link);
  }
}
