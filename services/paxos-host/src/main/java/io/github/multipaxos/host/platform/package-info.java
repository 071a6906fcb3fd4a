/**
 * The threads, the port and the clock of a host, which a simulation replaces.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#elections} and
 * {@code docs/internals/hosts.md}.
 */
@NullMarked
package io.github.multipaxos.host.platform;

import org.jspecify.annotations.NullMarked;
