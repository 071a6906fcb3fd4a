/**
 * Implements Multi-Paxos as a pure function of its inputs.
 *
 * <p>A {@link io.github.multipaxos.protocol.Replica} takes a batch of events and returns the {@link
 * io.github.multipaxos.protocol.Effects} that the node must carry out. No class here reads a clock,
 * opens a file, starts a thread, writes a log line or uses a random source other than a seed, and
 * nothing depends on hash order. The same events therefore always cause the same effects. {@code
 * PurityTest} enforces this.
 *
 * <p>{@link io.github.multipaxos.protocol.EffectDispatcher} defines the order in which effects are
 * carried out, and passes each to the node's {@link io.github.multipaxos.protocol.EffectHandler}.
 *
 * <p>Read {@code Replica} first, then {@code Acceptor}, which is the smallest role and the one on
 * which safety rests, then {@code Proposer} with its four states, then {@code Learner}. Rules are
 * cited by letter and number, as in {@code docs/protocol.md}.
 */
@NullMarked
package io.github.multipaxos.protocol;

import org.jspecify.annotations.NullMarked;
