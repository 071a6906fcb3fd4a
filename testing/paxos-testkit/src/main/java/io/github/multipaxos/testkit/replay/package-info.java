/**
 * Replays a backup or a data directory without a node, and starts a cluster in memory from the
 * result. It also has the stored form of a release that a test has saved. Not exported.
 *
 * <p>The rules that this package cites are in {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.testkit.replay;

import org.jspecify.annotations.NullMarked;
