/**
 * What goes into a step of the protocol and what comes out: events, effects, notices and the
 * settings.
 */
@NullMarked
package io.github.multipaxos.protocol.step;

import org.jspecify.annotations.NullMarked;
