/**
 * Implements Multi-Paxos as a pure function of its inputs.
 *
 * <p>A {@link io.github.multipaxos.protocol.ProtocolCore} takes a batch of events and returns the
 * {@link io.github.multipaxos.protocol.step.Effects} that the node must carry out. No class here
 * reads a clock, opens a file, starts a thread, writes a log line or depends on hash order, and all
 * randomness derives from a given seed. The same events therefore always cause the same effects.
 * {@code PurityTest} enforces this.
 *
 * <p>{@link io.github.multipaxos.protocol.EffectDispatcher} defines the order in which effects are
 * carried out, and passes each to the node's {@link io.github.multipaxos.protocol.EffectHandler}.
 *
 * <p>Read {@code ProtocolCore}, {@code MessageRouter} and {@code StepEnd} first, then {@code
 * Acceptor} (the smallest role, on which safety depends), then {@code Proposer} with its four
 * states, then {@code Learner}. {@code paxos-core/README.md} follows one election and one proposal
 * through them.
 *
 * <p>Each subpackage uses only those before it: {@code step}, {@code slots}, {@code epoch}, {@code
 * proposer}, {@code requests}, {@code election}, {@code catchup}. This package connects them.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md}, {@code
 * docs/internals/identity.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.protocol;

import org.jspecify.annotations.NullMarked;
