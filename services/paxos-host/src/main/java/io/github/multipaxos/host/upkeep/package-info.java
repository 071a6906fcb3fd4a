/**
 * The work on all groups of a host together: changes of the members, and the spread of leaders.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/releases.md} and {@code docs/internals/hosts.md}.
 */
@NullMarked
package io.github.multipaxos.host.upkeep;

import org.jspecify.annotations.NullMarked;
