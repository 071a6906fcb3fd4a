/**
 * Searches for violations of the identity rules: a node votes or serves only with the directory
 * that its cluster knows for its id, and takes state only from its own cluster.
 *
 * <p>Two clusters with the same name share a network. Their members change, and an operator makes
 * mistakes. The nodes, their logs and their handshakes are the production code.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#the-learner-role}
 * and {@code docs/internals/identity.md}.
 */
@NullMarked
package io.github.multipaxos.testkit.simulation.identity;

import org.jspecify.annotations.NullMarked;
