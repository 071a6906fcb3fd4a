/** The implementation of {@code PaxosNode} and of its builder. Read {@code NodeBuilder} first. */
@NullMarked
package io.github.multipaxos.node.handle;

import org.jspecify.annotations.NullMarked;
