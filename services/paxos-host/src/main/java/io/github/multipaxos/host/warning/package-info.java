/** The warnings of a host with their kinds, for the other modules of this library. */
@NullMarked
package io.github.multipaxos.host.warning;

import org.jspecify.annotations.NullMarked;
