/**
 * Snapshots that contain files: their manifest, and how they are stored. Internal; the file log
 * uses it too.
 */
@NullMarked
package io.github.multipaxos.files;

import org.jspecify.annotations.NullMarked;
