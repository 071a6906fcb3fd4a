/**
 * Replays stored data in a test. {@code Replayer} runs a backup or a data directory through the
 * code of a release, {@code ReplayReport} says what happened, and {@code ReplayedNodes} lets a
 * {@code TestCluster} go on from there.
 *
 * <p>The rules that this package cites are in {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.replica.replay;

import org.jspecify.annotations.NullMarked;
