/** The implementation of {@code FileLog}. */
@NullMarked
package io.github.multipaxos.log.open;

import org.jspecify.annotations.NullMarked;
