/**
 * One replica of a state machine. A {@code Group} starts no thread and sets no timer: its host
 * hands everything in, and calls it.
 */
@NullMarked
package io.github.multipaxos.node.group;

import org.jspecify.annotations.NullMarked;
