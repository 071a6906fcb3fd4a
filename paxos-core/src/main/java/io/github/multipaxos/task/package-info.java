/** Runs the tasks of leaders, and the callbacks of clients. Not exported to applications. */
@NullMarked
package io.github.multipaxos.task;

import org.jspecify.annotations.NullMarked;
