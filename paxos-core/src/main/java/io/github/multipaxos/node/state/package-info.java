/**
 * The replicated state around the state machine of the application, its checkpoints, and the hashes
 * by which replicas compare their histories.
 */
@NullMarked
package io.github.multipaxos.node.state;

import org.jspecify.annotations.NullMarked;
