package io.github.multipaxos.protocol;

import io.github.multipaxos.protocol.election.Elections;
import io.github.multipaxos.protocol.election.LeaderSilence;
import io.github.multipaxos.protocol.epoch.CurrentEpoch;
import io.github.multipaxos.protocol.epoch.DivergenceDetector;
import io.github.multipaxos.protocol.epoch.VersionReports;
import io.github.multipaxos.protocol.epoch.VoterClocks;
import io.github.multipaxos.protocol.epoch.VotingRight;
import io.github.multipaxos.protocol.proposer.Proposer;
import io.github.multipaxos.protocol.requests.ForwardedCommands;
import io.github.multipaxos.protocol.step.Clock;
import io.github.multipaxos.protocol.step.Outbox;
import io.github.multipaxos.protocol.step.ProtocolConfig;

/**
 * The components of the protocol core that are reset by each configuration change (epoch): leader
 * and candidate state, and the clock readings and state hashes of the voters. Recreating them
 * ensures that no state of an earlier epoch affects the next. The promised ballot, the log and
 * pending client requests are not reset.
 *
 * @param clocks the wall clocks of the voters
 * @param states the state hashes of the voters
 * @param proposer campaigns and leads
 * @param elections decides when to campaign and when to step down
 * @param reports tells the leader which feature level and command version this node supports
 */
record EpochRoles(
    VoterClocks clocks,
    DivergenceDetector states,
    Proposer proposer,
    Elections elections,
    VersionReports reports) {

  /** Creates the components for a configuration that has no leader yet. */
  static EpochRoles begin(
      ProtocolConfig config,
      Outbox outbox,
      Clock clock,
      CurrentEpoch epoch,
      VotingRight votingRight,
      LeaderSilence silence,
      ForwardedCommands forwardedCommands) {
    VoterClocks clocks = new VoterClocks(config, outbox, clock);
    DivergenceDetector states =
        new DivergenceDetector(config, outbox, epoch.configuration().versions());
    Proposer proposer = new Proposer(config, outbox, states, votingRight, clocks, epoch);
    Elections elections =
        new Elections(
            config,
            outbox,
            clock,
            proposer,
            forwardedCommands,
            silence,
            epoch.configuration().clusterId());
    VersionReports reports = new VersionReports(config, outbox, epoch.configuration().versions());
    return new EpochRoles(clocks, states, proposer, elections, reports);
  }
}
