/**
 * Tests the commands that leader tasks propose with their grants; see docs/internals/protocol.md.
 */
package io.github.multipaxos.testkit.simulation.grants;
