/**
 * The replicated state around the state machine of the application, its checkpoints and its store
 * on disk. The subpackages own the announced names, the hashes and the skipped commands.
 */
@NullMarked
package io.github.multipaxos.node.state;

import org.jspecify.annotations.NullMarked;
