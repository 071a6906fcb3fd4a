/** Event loops on every supported version of Netty. Not exported to applications. */
@NullMarked
package io.github.multipaxos.transport.netty.loop;

import org.jspecify.annotations.NullMarked;
