/** The commands that have failed, and those that an operator has had skipped (rule L18). */
@NullMarked
package io.github.multipaxos.node.state.skip;

import org.jspecify.annotations.NullMarked;
