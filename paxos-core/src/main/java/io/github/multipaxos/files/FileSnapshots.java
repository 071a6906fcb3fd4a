package io.github.multipaxos.files;

import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.spi.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * How a {@link SnapshotStore} keeps snapshots that have files. The file log's store implements this
 * with hard links. Any other store keeps the whole stream.
 */
public interface FileSnapshots {

  /** Begins the name of a work directory that is kept, with what a store had before a restore. */
  String EARLIER_STORE = "earlier-store-";

  /** Returns the implementation for a store. */
  static FileSnapshots of(SnapshotStore store) {
    return store instanceof FileSnapshots own ? own : new CopiedFiles(store);
  }

  /**
   * Creates an empty directory for {@link #begin} or {@link #openLinking}. The caller deletes it.
   */
  Path newWorkDirectory() throws IOException;

  /** Starts a snapshot with the files below a work directory, which it may remove from there. */
  SnapshotStore.Draft begin(long slot, Path files, Verifier verifier) throws IOException;

  /** Checks new files after their checksums are taken, so that no damage falls between the two. */
  interface Verifier {
    void verify(Set<String> names) throws IOException;

    /** Returns a stream that is given what is read for hashing, and may slow the reading. */
    default OutputStream pace() {
      return OutputStream.nullOutputStream();
    }
  }

  /** Opens a snapshot like {@link SnapshotStore#open}, but in any {@link Manifest.Form}. */
  Optional<InputStream> openAnyForm(SnapshotId snapshot) throws IOException;

  /**
   * Like {@link #openAnyForm}, and links the files that the stream lacks into a work directory.
   * First verifies those that the store on disk does not share, because it is about to be erased.
   *
   * @throws io.github.multipaxos.spi.ShortageException if linking fails, which says nothing about
   *     the snapshot
   */
  Optional<InputStream> openLinking(SnapshotId snapshot, Path files) throws IOException;

  /**
   * Replaces the missing and damaged files of a snapshot with copies of those candidates that have
   * the right content. Returns whether that has made the snapshot complete.
   */
  default boolean repair(SnapshotId snapshot, Collection<Path> candidates) throws IOException {
    return false;
  }

  /** Returns the highest slot of a snapshot that was too damaged to be listed; 0 if none was. */
  default long unlistedThrough() {
    return 0;
  }

  /**
   * Stops listing a damaged snapshot, but keeps it so that the next start finds the damage too.
   * Returns false if this store cannot do that.
   */
  default boolean setAside(SnapshotId snapshot) {
    return false;
  }

  /** Deletes the snapshots that have a damaged header, or were {@linkplain #setAside set aside}. */
  default void deleteDamaged() throws IOException {}

  /** Has the next start read all linked files, because the store on disk has failed. */
  default void suspectFiles() {}

  /** Returns whether a store on disk has belonged to this log; empty if that is not recorded. */
  default Optional<Boolean> hasHadStore() {
    return Optional.empty();
  }

  /** Records durably that a store on disk belongs to this log. */
  default void recordStore() throws IOException {}

  /** Returns the highest slot of {@link #recordFetched}; 0 if none is recorded. */
  default long fetchedThrough() {
    return 0;
  }

  /** Records durably that the store on disk may get the mark of a peer, up to this slot. */
  default void recordFetched(long slot) throws IOException {}

  /** Returns how many bytes of a snapshot the next one has to write again. */
  long unsharedBytes(SnapshotId snapshot);

  /** Returns the directory into which files are linked; empty if they are always copied. */
  default Optional<Path> directory() {
    return Optional.empty();
  }

  /** Returns whether {@link #verifySome} has anything to do. Never blocks. */
  boolean hasLinkedFiles();

  /**
   * Verifies another megabyte of the linked files, which nobody reads otherwise.
   *
   * @param nanos a monotonic clock
   * @return the damage, if it concerns the newest snapshot, and so the files of the state machine
   */
  Optional<String> verifySome(long nanos);

  /** Returns whether the last call of {@link #verifySome} found a piece to read. Never blocks. */
  default boolean isVerifying() {
    return false;
  }
}
