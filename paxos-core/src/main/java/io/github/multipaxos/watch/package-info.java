/**
 * Watches: a state machine publishes events to a {@link io.github.multipaxos.watch.Feed}, and
 * subscribers receive them in the order of the log.
 */
@NullMarked
package io.github.multipaxos.watch;

import org.jspecify.annotations.NullMarked;
