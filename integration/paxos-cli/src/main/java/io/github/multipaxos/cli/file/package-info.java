/**
 * The subcommands of {@code paxos} that work on files: {@code log} inspects a log; {@code recover},
 * {@code migrate} and {@code restore} create the first data directory of a new cluster.
 *
 * <p>The {@code log} subcommand writes nothing and takes no lock, so it is safe to use on a damaged
 * log and on the log of a running node. {@link io.github.multipaxos.log.inspect.LogInspection}
 * reads the log and finds the damage; this package formats the output.
 *
 * <p>Read {@code FileCommands} first. To print a new kind of log record, add it to {@code
 * RecordSummary}.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}.
 */
@NullMarked
package io.github.multipaxos.cli.file;

import org.jspecify.annotations.NullMarked;
