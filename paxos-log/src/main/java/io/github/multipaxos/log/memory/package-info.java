/**
 * Simulates a disk in memory, below the real file log. The disk loses data that was not synced. Not
 * API: only the tests of this module and the test kit use it.
 *
 * <p>Sectors of a file reach the disk in any order. File creations, renames and deletions reach it
 * in the order in which they were made. After a failed sync, the operating system treats the data
 * as synced although it is not.
 */
@NullMarked
package io.github.multipaxos.log.memory;

import org.jspecify.annotations.NullMarked;
