/**
 * The command {@code paxos}, with which operators look at running nodes, change the members, and
 * take backups. It talks to the {@link io.github.multipaxos.operations.OperationsServer} of a node.
 * The subcommands that work on files are in the package {@code file}.
 *
 * <p>Read {@code PaxosCommand} first, then {@code Endpoint}.
 */
@NullMarked
package io.github.multipaxos.cli;

import org.jspecify.annotations.NullMarked;
