/**
 * The client side of sessions, for a program that runs a node or can reach one. The client assigns
 * sequence numbers to commands and retries them. If a command times out, the client reports whether
 * it may have been applied.
 *
 * <p>This is the only session code that uses clocks and threads. {@link
 * io.github.multipaxos.session} contains the replicated server side. Read {@link
 * io.github.multipaxos.session.client.Session} first.
 */
@NullMarked
package io.github.multipaxos.session.client;

import org.jspecify.annotations.NullMarked;
