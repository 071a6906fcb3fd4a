/**
 * Runs text files that drive a small cluster step by step and contain the expected output.
 *
 * <p>A scenario runs real {@link io.github.multipaxos.protocol.ProtocolCore}s over a network and
 * disks that do nothing by themselves: the file says which messages are delivered or lost, which
 * writes are synced or forgotten, and when time passes. The same file therefore has the same output
 * every time, and a description of the protocol is also a test of it. After every directive the
 * cluster is checked for agreement, whatever the file expects.
 *
 * <p>Read {@link io.github.multipaxos.testkit.scenario.Scenario} first; the format is described in
 * {@code docs/contribute/scenarios.md}.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}.
 */
@NullMarked
package io.github.multipaxos.testkit.scenario;

import org.jspecify.annotations.NullMarked;
