/** What a node tells the outside: its status, timings, log lines and Flight Recorder events. */
@NullMarked
package io.github.multipaxos.node.observe;

import org.jspecify.annotations.NullMarked;
