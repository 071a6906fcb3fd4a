/**
 * The configuration that is in force, the right to vote in it, and what its members report:
 * versions, clocks and state hashes.
 */
@NullMarked
package io.github.multipaxos.protocol.epoch;

import org.jspecify.annotations.NullMarked;
