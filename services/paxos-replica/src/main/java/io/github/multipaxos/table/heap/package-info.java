/** The B+tree that keeps rows in the heap. Internal. Start with {@code HeapTree}. */
@NullMarked
package io.github.multipaxos.table.heap;

import org.jspecify.annotations.NullMarked;
