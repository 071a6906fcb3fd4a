/** Runs the tasks of leaders, for the node and for elections. Not exported to applications. */
@NullMarked
package io.github.multipaxos.task;

import org.jspecify.annotations.NullMarked;
