/**
 * Who is who (rules N1 to N16): the handshake, the data directories of this node and its peers, the
 * id of the cluster, and the right to vote.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#membership}, {@code
 * docs/internals/identity.md} and {@code docs/internals/hosts.md}.
 */
@NullMarked
package io.github.multipaxos.node.identity;

import org.jspecify.annotations.NullMarked;
