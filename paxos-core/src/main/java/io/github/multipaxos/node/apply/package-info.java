/** Applies chosen decrees in order, and runs the reads that wait for them. */
@NullMarked
package io.github.multipaxos.node.apply;

import org.jspecify.annotations.NullMarked;
