package io.github.multipaxos.client.envelope;

import io.github.multipaxos.wrapper.MigrationName;

/**
 * Migrates the next rows of a table (rule RL9). It never reaches the application's {@code apply}.
 *
 * @param commandVersion the version that must be active, or the step does nothing
 * @param rows how many rows it migrates at most
 */
public record MigrationStep(MigrationName migration, int commandVersion, int rows) {

  @Override
  public String toString() {
    return "a step of " + rows + (rows == 1 ? " row of " : " rows of ") + migration;
  }
}
