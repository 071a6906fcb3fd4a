/** Queues and sheds the calls of clients, and repeats them until their deadline. Not exported. */
@NullMarked
package io.github.multipaxos.retry;

import org.jspecify.annotations.NullMarked;
