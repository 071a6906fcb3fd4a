/** Changes the whole JVM, for the servers and the command, which own theirs. Not exported. */
@NullMarked
package io.github.multipaxos.operations.jvm;

import org.jspecify.annotations.NullMarked;
