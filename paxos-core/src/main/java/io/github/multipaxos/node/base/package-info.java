/**
 * What every part of a node uses: its settings, time, the inbox, the scheduler that the host hands
 * in, and the stop on a failure.
 */
@NullMarked
package io.github.multipaxos.node.base;

import org.jspecify.annotations.NullMarked;
