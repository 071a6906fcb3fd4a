/**
 * A {@code java.nio} file system in memory that knows what was synced, so that code that works with
 * paths and hard links can be simulated unchanged.
 */
package io.github.multipaxos.testkit.simulation.filesystem;
