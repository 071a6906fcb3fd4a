/**
 * Base classes for wrappers of the interfaces in {@code spi}, so that a wrapper contains only the
 * methods that it changes. Not API: this project uses them to relay messages and to inject faults.
 */
@NullMarked
package io.github.multipaxos.forwarding;

import org.jspecify.annotations.NullMarked;
