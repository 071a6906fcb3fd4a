package io.github.multipaxos.testkit.scenario;

import static io.github.multipaxos.testkit.scenario.AgreementChecker.require;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Membership;
import io.github.multipaxos.protocol.step.SafetyViolation;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The epochs that chosen stop signs have begun, whether or not any node knows of them. */
final class ChosenEpochs {

  private final SortedMap<Long, Membership> members = new TreeMap<>();
  private final TreeMap<Long, ClusterConfiguration> byStopSlot = new TreeMap<>();
  private final Map<Long, Long> lastChosenSlot = new TreeMap<>();

  ChosenEpochs(Membership first) {
    members.put(0L, first);
  }

  /** Returns the members of each epoch. */
  SortedMap<Long, Membership> members() {
    return members;
  }

  /** Returns the members whose votes count in a ballot, and checks rule M2. */
  Membership of(Ballot ballot) {
    Membership found = members.get(ballot.epoch());
    if (found == null) {
      throw new SafetyViolation("ballot " + ballot + " has a vote before its epoch has begun");
    }
    return found;
  }

  /** Returns the configuration that a snapshot of this slot contains. */
  ClusterConfiguration after(long slot) {
    Map.Entry<Long, ClusterConfiguration> last = byStopSlot.floorEntry(slot);
    return last == null ? ClusterConfiguration.UNKNOWN : last.getValue();
  }

  /** Records a chosen decree, and checks that a stop sign is the last of its epoch (rule M5). */
  void onChosen(long slot, Ballot ballot, Decree decree) {
    add(slot, decree);
    long last = lastChosenSlot.merge(ballot.epoch(), slot, Math::max);
    require(
        after(last - 1).epoch() <= ballot.epoch(),
        "slot %s is chosen in epoch %s, above the stop sign of that epoch",
        last,
        ballot.epoch());
  }

  /** Records a chosen decree without a check. */
  void add(long slot, Decree decree) {
    if (decree instanceof Decree.StopSign sign) {
      members.put(sign.next().epoch(), sign.next().membership());
      byStopSlot.put(slot, sign.next());
    }
  }
}
