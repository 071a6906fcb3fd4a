/**
 * What a {@code TestCluster} checks. {@code CheckedMachine} repeats each step on twins, to find
 * code that is not deterministic. {@code SavedReleases} and {@code ReleaseCheck} check a release
 * against the saved ones, and {@code MigrationRehearsal} runs its migrations.
 *
 * <p>The rules that this package cites are in {@code docs/internals/releases.md} and {@code
 * docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.replica.check;

import org.jspecify.annotations.NullMarked;
