/**
 * The client side of sessions, for a program that runs a node or can reach one: numbers the
 * commands, retries them, and reports whether a command may have been applied when the timeout has
 * passed.
 *
 * <p>This is the only session code that uses clocks and threads. {@link
 * io.github.multipaxos.session} defines what a session is. Read {@link
 * io.github.multipaxos.session.client.Session} first.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.session.client;

import org.jspecify.annotations.NullMarked;
