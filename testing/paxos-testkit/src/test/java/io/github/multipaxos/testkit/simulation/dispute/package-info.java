/** Simulates two replicas beside a witness, one of which has a faulty release (rule BD8). */
package io.github.multipaxos.testkit.simulation.dispute;
