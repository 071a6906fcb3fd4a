/**
 * Integration tests with real processes, sockets and disks. They start, kill, pause and restart
 * {@code kv-server.jar}, use it through a Redis client, and check the history of the clients for
 * linearizability.
 */
@NullMarked
package io.github.multipaxos.system.processes;

import org.jspecify.annotations.NullMarked;
