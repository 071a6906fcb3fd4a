/**
 * The replicated state of the coordination service, for those who run its members or authorize its
 * requests.
 */
@NullMarked
package io.github.multipaxos.coordination.machine;

import org.jspecify.annotations.NullMarked;
