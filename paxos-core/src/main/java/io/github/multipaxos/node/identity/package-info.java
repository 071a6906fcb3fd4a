/**
 * Who is who (rules N1 to N14): the handshake, the data directories of this node and its peers, the
 * id of the cluster, and the right to vote.
 */
@NullMarked
package io.github.multipaxos.node.identity;

import org.jspecify.annotations.NullMarked;
