/** The port and the event loops that the groups of a host share. Internal. */
@NullMarked
package io.github.multipaxos.transport.netty.shared;

import org.jspecify.annotations.NullMarked;
