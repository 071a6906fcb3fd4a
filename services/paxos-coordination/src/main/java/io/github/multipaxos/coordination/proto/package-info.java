/** The messages of {@code coordination.proto}, which documents them. */
@NullMarked
package io.github.multipaxos.coordination.proto;

import org.jspecify.annotations.NullMarked;
