/** What the command {@code locks} needs from a lock service: its servers and a client. */
@NullMarked
package io.github.multipaxos.benchmarks.lockservice;

import org.jspecify.annotations.NullMarked;
