/**
 * The simulator of a service: real replicas in virtual time, with customers, faults, releases and
 * an operator. {@link io.github.multipaxos.replica.simulation.ServiceSimulation} is one run.
 */
package io.github.multipaxos.replica.simulation;
