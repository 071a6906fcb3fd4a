package io.github.multipaxos.host.rules;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.VoterSettings;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The members of one group as hosts, which a new group takes over (rule G3).
 *
 * @param members by the id of the host, each with an address if one is known
 */
public record Hosts(
    SortedMap<Integer, ConfiguredMember> members, Quorums quorums, boolean isChanging) {

  /** As in a lone node, the addresses in the options come before those in the log. */
  public static Hosts of(ClusterConfiguration now, List<Members> addresses) {
    SortedMap<Integer, ConfiguredMember> members = new TreeMap<>();
    now.members()
        .forEach(
            (replica, member) -> {
              int host = ReplicaIds.hostOf(replica);
              Optional<String> given = ReplicaIds.addressIn(addresses.subList(0, 1), host);
              String stored =
                  member.address().isEmpty()
                      ? ReplicaIds.addressIn(addresses, host).orElse("")
                      : member.address();
              members.put(host, member.at(given.orElse(stored)));
            });
    return new Hosts(members, now.quorums(), now.isChanging());
  }

  /** Returns the addresses of the hosts that are joining. */
  public static SortedMap<Integer, String> announced(ClusterConfiguration now) {
    SortedMap<Integer, String> hosts = new TreeMap<>();
    now.members()
        .forEach(
            (replica, member) -> {
              if (member.kind() == Kind.JOINING && !member.address().isEmpty()) {
                hosts.put(ReplicaIds.hostOf(replica), member.address());
              }
            });
    return hosts;
  }

  public Optional<String> addressOf(int host) {
    return Optional.ofNullable(members.get(host))
        .map(ConfiguredMember::address)
        .filter(it -> !it.isEmpty());
  }

  /** Returns the voters with a state machine, because only they can be first members (rule M9). */
  public List<Integer> founders() {
    return members.entrySet().stream()
        .filter(it -> it.getValue().kind() == Kind.VOTER && !it.getValue().isWitness())
        .map(it -> it.getKey())
        .toList();
  }

  private int lastFounder() {
    return founders().get(founders().size() - 1);
  }

  /** Returns whether the founders alone are a group like this one. */
  public boolean isPlain() {
    return quorums.isMajority()
        && members.size() == founders().size()
        && members.values().stream().allMatch(it -> it.settings().equals(VoterSettings.DEFAULT));
  }

  /** Returns the next change that makes a newly founded group like this one, if there is one. */
  public Optional<Consumer<MembershipEdit>> nextStepOf(ClusterConfiguration group) {
    boolean isAsFounded =
        members.size() > founders().size()
            ? group.lastId() == lastFounder()
            : group.lastRequest().equals(ClusterConfiguration.NO_REQUEST);
    if (isChanging
        || isPlain()
        || !isAsFounded
        || !group.members().keySet().stream().map(NodeId::value).toList().equals(founders())) {
      return Optional.empty();
    }
    boolean hasWeights =
        group.members().entrySet().stream()
            .allMatch(
                it ->
                    it.getValue().settings().weight() == settingsOf(it.getKey().value()).weight());
    // The votes of a present voter cannot change while others join.
    boolean isLast = hasWeights || members.size() == founders().size();
    return Optional.of(to -> copyTo(to, isLast));
  }

  private VoterSettings settingsOf(int host) {
    return members.getOrDefault(host, new ConfiguredMember(Kind.VOTER, "", 0)).settings();
  }

  private void copyTo(MembershipEdit to, boolean isLast) {
    members.forEach(
        (host, member) -> {
          int replica = ReplicaIds.after(lastFounder(), host).value();
          if (founders().contains(host)) {
            to.votes(host, member.settings().weight()).priority(host, member.settings().priority());
          } else if (isLast && member.isWitness()) {
            to.addWitness(replica, member.address()).votes(replica, member.settings().weight());
          } else if (isLast) {
            to.addLearner(replica, member.address());
          }
        });
    if (isLast && !quorums.isMajority()) {
      to.quorums(quorums.prepare(), quorums.accept());
    }
  }
}
