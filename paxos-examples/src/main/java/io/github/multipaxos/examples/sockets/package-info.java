/** A transport on the sockets of the JDK. */
@NullMarked
package io.github.multipaxos.examples.sockets;

import org.jspecify.annotations.NullMarked;
