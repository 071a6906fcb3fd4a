/**
 * The file system operations and the threads that the log needs. Tests and simulators implement
 * them to simulate the loss of unsynced data.
 *
 * <p>A write is durable only after {@link io.github.multipaxos.log.file.StorageFile#force}, unless
 * it is made with {@link io.github.multipaxos.log.file.StorageFile#writeDurably}. The creation,
 * renaming and deletion of a file are durable only after {@link
 * io.github.multipaxos.log.file.StorageDirectory#force}. Until a file is synced, its written
 * sectors may reach the disk in any order, or not at all.
 *
 * <p>Read {@link io.github.multipaxos.log.file.StorageDirectory} first; {@link
 * io.github.multipaxos.log.file.DiskDirectory} implements it on disk.
 */
@NullMarked
package io.github.multipaxos.log.file;

import org.jspecify.annotations.NullMarked;
