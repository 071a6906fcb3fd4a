/**
 * The messages of {@code coordination.proto}, which documents them.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.coordination.proto;

import org.jspecify.annotations.NullMarked;
