/**
 * What a node knows about each slot: the votes of the acceptor, the decrees that the learner knows
 * to be chosen, and their recovery from the log. Safety depends on {@code Acceptor}, so read it
 * first.
 */
@NullMarked
package io.github.multipaxos.protocol.slots;

import org.jspecify.annotations.NullMarked;
