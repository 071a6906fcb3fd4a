/**
 * Migrations of rows. On the leader, {@code Migrator} chooses and proposes each step, with the
 * number of rows that {@code StepSize} gives. On every replica, {@code Migrations} applies the
 * steps, and {@code MigrationWatch} reports their progress.
 *
 * <p>The rules that this package cites are in {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.replica.migration;

import org.jspecify.annotations.NullMarked;
