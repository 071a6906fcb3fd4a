/**
 * The links of a host to other hosts, and the routes around broken links.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/releases.md} and {@code docs/internals/identity.md}.
 */
@NullMarked
package io.github.multipaxos.node.peers;

import org.jspecify.annotations.NullMarked;
