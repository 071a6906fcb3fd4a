package io.github.multipaxos.protocol;

import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.Prepare;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.NodeId;

/**
 * The components of the protocol core that are reset by each configuration change (epoch): leader
 * and candidate state, and the clock readings and state hashes of the voters. Recreating them
 * ensures that no state of an earlier epoch affects the next. The promised ballot, the log and
 * pending client requests are not reset.
 *
 * @param clock the time of the latest tick, shared by all epochs
 * @param clocks the wall clocks of the voters
 * @param states the state hashes of the voters
 * @param proposer campaigns and leads
 * @param elections decides when to campaign and when to step down
 * @param reports tells the leader which feature level and command version this node supports
 */
record EpochRoles(
    Clock clock,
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
      ForwardedCommands forwardedCommands) {
    VoterClocks clocks = new VoterClocks(config, outbox, clock);
    DivergenceDetector states = new DivergenceDetector(config, outbox);
    Proposer proposer = new Proposer(config, outbox, states, votingRight, clocks, epoch);
    Elections elections = new Elections(config, outbox, clock, proposer, forwardedCommands);
    VersionReports reports = new VersionReports(config, outbox, epoch.configuration().versions());
    return new EpochRoles(clock, clocks, states, proposer, elections, reports);
  }

  /**
   * Handles an election message (pre-vote, phase 1, nack or {@code TimeoutNow}), a member's version
   * report, or a membership request.
   */
  void receive(NodeId from, Message message, Acceptor acceptor, RetainedLog log) {
    if (message instanceof Message.PreVoteRequest request) {
      elections.onPreVoteRequest(from, request, acceptor.promised());
    } else if (message instanceof Message.PreVoteResponse answer) {
      proposer.onPreVoteResponse(from, answer);
    } else if (message instanceof Prepare prepare) {
      if (elections.mayPromise(from, prepare, acceptor.promised())) {
        acceptor.onPrepare(from, prepare, log.chosenThrough(), log.firstRetained());
        elections.onPromised(acceptor.promised(), prepare);
      }
    } else if (message instanceof Message.Promise promise) {
      proposer.onPromise(from, promise, clock.tick());
    } else if (message instanceof Message.Nack nack) {
      elections.onNack(nack);
    } else if (message instanceof Message.TimeoutNow timeoutNow) {
      elections.onTimeoutNow(timeoutNow, acceptor.promised(), log.chosenThrough());
    } else if (message instanceof SupportedVersions reported) {
      proposer.leadership().ifPresent(it -> it.onSupported(from, reported, clock.tick()));
    } else if (message instanceof MembershipRequest request) {
      proposer.leadership().ifPresent(it -> it.onMembershipRequest(from, request, clock.tick()));
    }
  }
}
