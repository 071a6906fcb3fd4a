/**
 * Queues and sheds the calls of clients, and repeats them until their deadline. Not exported.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#clients} and {@code
 * docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.retry;

import org.jspecify.annotations.NullMarked;
