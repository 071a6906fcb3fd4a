package io.github.multipaxos.log.inspect;

import io.github.multipaxos.model.SnapshotId;

/**
 * Describes a snapshot file that an inspection found.
 *
 * @param file the path of the file
 * @param snapshot the id of the snapshot; {@link SnapshotId#NONE} if the header is not intact
 * @param bytes how many bytes follow the header
 * @param isFetched whether the snapshot is still being fetched from a peer
 * @param isIntact whether no damage was found. The content of an incomplete transfer is not
 *     verified, because the checksum covers only the complete snapshot
 */
public record SnapshotFileInfo(
    String file, SnapshotId snapshot, long bytes, boolean isFetched, boolean isIntact) {}
