package io.github.multipaxos.testkit.simulation;

import static io.github.multipaxos.testkit.simulation.SimulationFailure.require;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Message.HeartbeatAck;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.protocol.step.Effects;
import io.github.multipaxos.protocol.step.Event;
import io.github.multipaxos.protocol.step.Notice;
import io.github.multipaxos.protocol.step.Notice.StepsDown.Cause;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks invariant I26 for one process: it causes no delay that it knows enough to avoid. Each such
 * delay lasts only seconds, so the time limits of I17 do not detect it.
 */
final class DelayCheck {

  /** A member that lacks more windows of slots than this is far behind (rule E5). */
  private static final int WINDOWS_BEHIND = 4;

  /** The latest answer of a member to a heartbeat, and how many slots it lacked at least. */
  private record Lag(long round, long slots) {}

  private final NodeId node;
  private final RepeatCheck repeats;
  private final long electionTicks;
  private final long heartbeatTicks;
  private final long mostSlotsBehind;
  private final Map<NodeId, Lag> lags = new TreeMap<>();
  private final Map<NodeId, Long> pagesThrough = new TreeMap<>();
  private final Set<Long> applied = new TreeSet<>();
  private Ballot followed = Ballot.NONE;
  private Ballot leader = Ballot.NONE; // unlike the above, only while it is followed
  private Ballot own = Ballot.NONE;
  private long tick;
  private long trustsLeaderUntil;
  private long keepsCampaigningUntil;
  private long chosenThrough;

  DelayCheck(NodeId node, PaxosConfig config) {
    this.node = node;
    this.repeats = new RepeatCheck(node, config);
    this.electionTicks = config.electionTimeout().dividedBy(config.tick());
    this.heartbeatTicks = config.heartbeat().dividedBy(config.tick());
    this.mostSlotsBehind = (long) WINDOWS_BEHIND * config.windowSlots();
  }

  /**
   * Checks a step against what the process knew before it.
   *
   * @param chosenThrough the last slot of the chosen prefix after the step
   */
  void onStep(List<Event> events, Effects effects, long chosenThrough) {
    repeats.onStep(events, effects);
    boolean isLeaving = false;
    for (Event event : events) {
      if (event instanceof Event.Tick now) {
        tick = now.tick();
      } else if (event instanceof Event.TransferLeadership transfer) {
        isLeaving |= transfer.target().equals(NodeId.NOBODY); // any successor is better than none
      } else if (event instanceof Event.Received it && it.message() instanceof HeartbeatAck) {
        lags.computeIfPresent(it.from(), (from, outdated) -> new Lag(outdated.round(), 0));
      }
    }
    for (Notice notice : effects.notices()) {
      check(notice, isLeaving);
    }
    if (!applied.isEmpty()) {
      effects.messages().forEach(sent -> requireNotApplied(sent.message()));
    }
    events.forEach(event -> remember(event, effects));
    this.chosenThrough = chosenThrough;
  }

  private void check(Notice notice, boolean isLeaving) {
    if (notice instanceof Notice.Follows follows) {
      followed = follows.ballot();
      leader = followed;
    } else if (notice instanceof Notice.LosesLeader || notice instanceof Notice.EntersEpoch) {
      leader = Ballot.NONE;
      trustsLeaderUntil = 0;
    } else if (notice instanceof Notice.AsksForPreVotes asks) {
      requireAboveLeader(asks.ballot());
      require(
          tick >= trustsLeaderUntil,
          "I26",
          "node %s suspects a leader that it has just heard (rule E12)",
          node);
    } else if (notice instanceof Notice.Campaigns campaigns) {
      requireAboveLeader(campaigns.ballot());
      own = campaigns.ballot();
      keepsCampaigningUntil = 0;
      pagesThrough.clear();
      lags.clear();
    } else if (notice instanceof Notice.StepsDown down && down.cause() == Cause.UNANSWERED) {
      require(
          tick >= keepsCampaigningUntil,
          "I26",
          "node %s gives up ballot %s while pages of a promise still arrive (rule P2)",
          node,
          down.ballot());
    } else if (notice instanceof Notice.TransfersLeadership transfer && !isLeaving) {
      long slots = lags.getOrDefault(transfer.target(), new Lag(0, 0)).slots();
      require(
          slots <= mostSlotsBehind,
          "I26",
          "node %s transfers leadership to node %s, which lacks %s slots (rule E5)",
          node,
          transfer.target(),
          slots);
    }
  }

  private void requireAboveLeader(Ballot ballot) {
    require(
        ballot.isAbove(followed),
        "I26",
        "node %s campaigns for ballot %s after it has followed ballot %s (rule P1)",
        node,
        ballot,
        followed);
  }

  private void requireNotApplied(Message message) {
    if (message instanceof Forward forward) {
      for (Command command : forward.commands()) {
        require(
            !applied.contains(command.id().sequence()),
            "I26",
            "node %s forwards command %s, which it has applied (rule C2)",
            node,
            command.id());
      }
    }
  }

  private void remember(Event event, Effects effects) {
    if (event instanceof Event.AppliedFromStorage unseen) {
      applied.addAll(unseen.sequences());
    } else if (event instanceof Event.Received it) {
      if (it.message() instanceof HeartbeatAck ack && ack.ballot().equals(own)) {
        Lag lag = new Lag(ack.round(), chosenThrough - ack.chosenThrough());
        lags.merge(it.from(), lag, (last, next) -> next.round() < last.round() ? last : next);
      } else if (it.message() instanceof Message.Promise page && page.ballot().equals(own)) {
        onPage(it.from(), page, effects);
      } else if (it.message() instanceof Message.Heartbeat beat && isFollowing(beat, effects)) {
        trustsLeaderUntil = tick + Math.min(3 * heartbeatTicks, electionTicks);
      }
    }
  }

  private boolean isFollowing(Message.Heartbeat beat, Effects effects) {
    return beat.ballot().equals(leader)
        && effects.notices().stream().noneMatch(Notice.LosesLeader.class::isInstance);
  }

  /** Expects the campaign to continue if the page is new, and the node asks for the next one. */
  private void onPage(NodeId from, Message.Promise page, Effects effects) {
    if (page.throughSlot() > pagesThrough.getOrDefault(from, 0L)) {
      pagesThrough.put(from, page.throughSlot());
      for (var vow : effects.vows()) {
        if (vow.to().equals(from)
            && vow.message() instanceof Message.Prepare next
            && next.firstSlot() > page.throughSlot()) {
          keepsCampaigningUntil = tick + electionTicks;
        }
      }
    }
  }
}
