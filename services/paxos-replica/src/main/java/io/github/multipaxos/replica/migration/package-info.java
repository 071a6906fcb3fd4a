/**
 * Migrations of rows. On the leader, {@code Migrator} proposes each step, with the rows that a
 * {@code StepTrial} has reached within the budget of {@code StepSize}. On every replica, {@code
 * Migrations} applies the steps, and {@code MigrationWatch} reports their progress.
 *
 * <p>The rules that this package cites are in {@code docs/internals/releases.md} and {@code
 * docs/internals/bounds.md}.
 */
@NullMarked
package io.github.multipaxos.replica.migration;

import org.jspecify.annotations.NullMarked;
