/** Decides when a node campaigns, promises and steps down, and which member should lead. */
@NullMarked
package io.github.multipaxos.protocol.election;

import org.jspecify.annotations.NullMarked;
