/** The hashes of commands, results and states by which replicas compare themselves (rule L10). */
@NullMarked
package io.github.multipaxos.node.state.hash;

import org.jspecify.annotations.NullMarked;
