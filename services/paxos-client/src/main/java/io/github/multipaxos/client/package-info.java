/**
 * One interface by which a process proposes, reads and watches, whether it is a member of the
 * cluster or not: {@link io.github.multipaxos.client.PaxosClient}.
 */
@NullMarked
package io.github.multipaxos.client;

import org.jspecify.annotations.NullMarked;
