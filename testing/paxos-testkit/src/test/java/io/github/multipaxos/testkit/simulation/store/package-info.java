/**
 * The profile {@code store}: nodes whose state is on disk, with the real code for links, snapshots,
 * backups and recoveries on simulated file systems.
 */
package io.github.multipaxos.testkit.simulation.store;
