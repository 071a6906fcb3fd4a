/**
 * Tests of whole nodes, several of them in one process, on disks and a network in memory.
 *
 * <p>Nothing here may depend on speed. Tests run in virtual time, unless their subject is threads;
 * those run on a held clock. Read {@code Form} and {@code Cluster} first. {@code Replicas} is for
 * changes of members, and {@code Sites} for real files.
 */
@NullMarked
package io.github.multipaxos.testkit.node;

import org.jspecify.annotations.NullMarked;
