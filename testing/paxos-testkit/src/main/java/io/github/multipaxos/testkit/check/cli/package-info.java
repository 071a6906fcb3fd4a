/** Contains the command that checks history files for linearizability. */
@NullMarked
package io.github.multipaxos.testkit.check.cli;

import org.jspecify.annotations.NullMarked;
