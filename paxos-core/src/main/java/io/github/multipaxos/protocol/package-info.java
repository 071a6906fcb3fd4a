/**
 * Implements Multi-Paxos as a pure function of its inputs.
 *
 * <p>A {@link io.github.multipaxos.protocol.ProtocolCore} takes a batch of events and returns the
 * {@link io.github.multipaxos.protocol.Effects} that the node must carry out. No class here reads a
 * clock, opens a file, starts a thread, writes a log line or depends on hash order, and all
 * randomness derives from a given seed. The same events therefore always cause the same effects.
 * {@code PurityTest} enforces this.
 *
 * <p>{@link io.github.multipaxos.protocol.EffectDispatcher} defines the order in which effects are
 * carried out, and passes each to the node's {@link io.github.multipaxos.protocol.EffectHandler}.
 *
 * <p>Read {@code ProtocolCore}, {@code MessageRouter} and {@code StepEnd} first, then {@code
 * Acceptor} (the smallest role, on which safety depends), then {@code Proposer} with its four
 * states, then {@code Learner}. Rules are cited by letter and number, as in {@code
 * docs/protocol.md}.
 *
 * <p>The files, by topic:
 *
 * <ul>
 *   <li>Input and output: {@code ProtocolCore}, {@code MessageRouter}, {@code StepEnd}, {@code
 *       Event}, {@code Clock}, {@code MessageCheck}, {@code Effects}, {@code Outbox}, {@code
 *       StorageTask}, {@code Outcome}, {@code Notice}, {@code MachineNotice}, {@code
 *       ReplicationProgress}.
 *   <li>Carrying out effects: {@code EffectDispatcher}, {@code EffectHandler}, {@code LogWrite},
 *       {@code DeferredWatermarks}.
 *   <li>Configuration and restart: {@code ProtocolConfig}, {@code ProtocolLimits}, {@code
 *       ProtocolTiming}, {@code RecoveredState}.
 *   <li>Acceptor: {@code Acceptor}, {@code Votes}, {@code BallotRuns}, {@code VotingRight}.
 *   <li>Learner and commit index: {@code Learner}, {@code ChosenAhead}, {@code ChosenBallots}.
 *   <li>Proposer and its states: {@code Proposer}, {@code ProposerState}, {@code Follower}, {@code
 *       PreVote}, {@code Preparation}, {@code Leadership}.
 *   <li>Elections and phase 1: {@code Elections}, {@code ElectionTimer}, {@code Jitter}, {@code
 *       PromisePages}, {@code PromiseQuorum}.
 *   <li>Replication, phase 2: {@code OpenSlots}, {@code PeerProgress}, {@code VoterClocks}.
 *   <li>Leadership transfer: {@code LeadershipTransfer}, {@code LeaderPlacement}, {@code
 *       PreferredLeader}, {@code SlowDiskDetector}.
 *   <li>Client commands: {@code ClientRequests}, {@code Proposals}, {@code ForwardedCommands},
 *       {@code Batcher}.
 *   <li>Read index and leases: {@code Reads}, {@code ReadRounds}, {@code Freshness}, {@code Lease},
 *       {@code LeaseGuard}, {@code LeaseTerms}.
 *   <li>Catch-up and compaction: {@code RetainedLog}, {@code CatchUp}, {@code SnapshotFetch}.
 *   <li>Membership changes: {@code MembershipChange}, {@code StopSigns}, {@code CurrentEpoch},
 *       {@code EpochRoles}.
 *   <li>Rolling upgrades: {@code VersionUpgrade}, {@code VersionReports}, {@code UpgradeTerms},
 *       {@code UpgradeDelays}, {@code AwaitsUpgrade}.
 *   <li>Safety checks: {@code Invariants}, {@code DivergenceDetector}, {@code SafetyViolation}.
 *   <li>Collections: {@code SequenceMap}.
 * </ul>
 */
@NullMarked
package io.github.multipaxos.protocol;

import org.jspecify.annotations.NullMarked;
