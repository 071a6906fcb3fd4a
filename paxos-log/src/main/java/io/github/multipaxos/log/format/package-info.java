/**
 * Definitions shared by all files of a log: file names, the sector size, the identity of the owning
 * node, and error messages about unsupported or missing files.
 *
 * <p>Read {@link io.github.multipaxos.log.format.LogFormat} first.
 */
@NullMarked
package io.github.multipaxos.log.format;

import org.jspecify.annotations.NullMarked;
