/**
 * What every program needs that runs one node as a process: its options, its status page, its exit
 * codes and its shutdown. The coordination server and kv-server share it. It is not an API.
 */
@NullMarked
package io.github.multipaxos.server;

import org.jspecify.annotations.NullMarked;
