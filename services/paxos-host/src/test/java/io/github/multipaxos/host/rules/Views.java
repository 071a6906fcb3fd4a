package io.github.multipaxos.host.rules;

import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.report.Report;
import io.github.multipaxos.host.report.Report.Entry;
import io.github.multipaxos.host.report.Report.State;
import io.github.multipaxos.host.rules.World.OfHistory;
import io.github.multipaxos.host.rules.World.OfHost;
import io.github.multipaxos.host.rules.World.OfSeat;
import io.github.multipaxos.log.tool.StoredReplica;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.KnownPeer;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Shows a {@link World} in the types that the rules of a real host take. */
final class Views {

  private static final ClusterId SHOP = new ClusterId("shop");

  private final boolean isFleet;

  Views(boolean isFleet) {
    this.isFleet = isFleet;
  }

  private static long incarnation(int host, int directory) {
    return (directory == World.PRESENT ? 100L : 200L) + host;
  }

  private static Identity identity(NodeId id, int directory) {
    return new Identity(
        SHOP, id, incarnation(ReplicaIds.hostOf(id), directory), Boots.latest(2, 1));
  }

  static NodeId idOf(World world, int host) {
    return ReplicaIds.of(world.get(host, OfHost.GENERATION), host);
  }

  static int lastIdOf(World world, int history) {
    return ReplicaIds.of(
            world.get(history, OfHistory.LAST_GENERATION), world.get(history, OfHistory.LAST_HOST))
        .value();
  }

  private static ClusterConfiguration membersOf(World world, int history) {
    SortedMap<NodeId, ConfiguredMember> members = new TreeMap<>();
    for (int host : World.HOSTS) {
      int directory = world.get(history, host, OfSeat.VOTER);
      int joining = world.get(history, host, OfSeat.JOINING);
      if (directory != World.UNKNOWN) {
        members.put(
            ReplicaIds.of(world.get(history, host, OfSeat.VOTER_GENERATION), host),
            new ConfiguredMember(
                joining == 0 ? Kind.VOTER : Kind.LEAVING, "", incarnation(host, directory)));
      }
      if (joining != 0) {
        members.put(ReplicaIds.of(joining - 1, host), new ConfiguredMember(Kind.JOINING, "", 0));
      }
    }
    return new ClusterConfiguration(
            1, lastIdOf(world, history), members, ClusterConfiguration.NO_REQUEST)
        .withVersions(new Versions(Versions.NEWEST_LEVEL, 1))
        .withClusterId(history);
  }

  private static SortedSet<NodeId> firstMembersOf(World world, int host) {
    SortedSet<NodeId> first = new TreeSet<>();
    World.hostsIn(world.get(host, OfHost.FIRST))
        .forEach(it -> first.add(it == host ? idOf(world, host) : NodeId.of(it)));
    return first;
  }

  static boolean isRestored(World world, int host) {
    return ReplicaIds.isRestored(idOf(world, host), firstMembersOf(world, host));
  }

  static Set<Integer> listedBeside(World world, int host) {
    Set<Integer> others = new TreeSet<>(World.upTo(world.get(host, OfHost.SIZE)));
    others.removeIf(it -> it == host || !isRestored(world, host));
    return others;
  }

  private static StoredReplica replicaOf(World world, int host) {
    SortedMap<NodeId, KnownPeer> peers = new TreeMap<>();
    for (int other : World.HOSTS) {
      if (world.met(host, other) != World.UNKNOWN) {
        NodeId id = NodeId.of(other);
        peers.put(id, KnownPeer.of(identity(id, world.met(host, other))));
      }
    }
    return new StoredReplica(
        identity(idOf(world, host), World.PRESENT),
        firstMembersOf(world, host),
        peers,
        world.is(host, OfHost.IS_ADMITTED),
        false,
        world.get(host, OfHost.CONTENT) == World.EMPTY);
  }

  static State stateOf(World world, int host) {
    int content = world.get(host, OfHost.CONTENT);
    if (content > World.EMPTY) {
      return State.DATA;
    } else if (world.is(host, OfHost.IS_ELSEWHERE)) {
      return State.NOTED;
    } else if (content == World.EMPTY) {
      return State.EMPTY;
    }
    return world.is(host, OfHost.HAS_NOTE) ? State.NOTED : State.BLANK;
  }

  Entry entryOf(World world, int host, GroupState state) {
    int history = world.get(host, OfHost.HISTORY);
    boolean leads = world.leaderOf(host) == host;
    Map<Long, NodeId> grants = new TreeMap<>();
    for (int other : World.HOSTS) {
      if (leads && world.get(history, other, OfSeat.IS_GRANTED) != 0) {
        grants.put(
            (long) other, ReplicaIds.of(world.get(history, other, OfSeat.JOINING) - 1, other));
      }
    }
    return new Entry(
        stateOf(world, host),
        true,
        World.upTo(world.get(host, OfHost.SIZE)),
        state.ticket(),
        world.is(host, OfHost.CONTENT) ? Optional.of(replicaOf(world, host)) : Optional.empty(),
        leads ? Optional.of(membersOf(world, history)) : Optional.empty(),
        grants,
        state.isStuck(),
        state instanceof GroupState.Divided divided && divided.isFirstHand()
            ? Optional.of(new Report.Rival(history, divided.rival()))
            : Optional.empty());
  }

  static OptionalLong clusterOf(World world, int host) {
    return world.get(host, OfHost.CONTENT) == World.STATE
        ? OptionalLong.of(world.get(host, OfHost.HISTORY))
        : OptionalLong.empty();
  }

  Situation situationOf(World world, int host) {
    int content = world.get(host, OfHost.CONTENT);
    SortedSet<NodeId> first = firstMembersOf(world, host);
    ClusterConfiguration members =
        content == World.STATE
            ? membersOf(world, world.get(host, OfHost.HISTORY))
            : first.isEmpty() ? ClusterConfiguration.UNKNOWN : ClusterConfiguration.first(first);
    int leader = world.leaderOf(host);
    return new Situation(
        new Situation.Limits(
            isFleet ? world.get(host, OfHost.SIZE) : 0,
            true,
            true,
            Optional.empty(),
            listedBeside(world, host)),
        new Situation.Notes(
            content == World.NO_LOG && world.is(host, OfHost.HAS_NOTE),
            world.is(host, OfHost.IS_ELSEWHERE),
            Optional.empty(),
            Optional.empty(),
            ""),
        new Situation.Replica(
            content <= World.EMPTY,
            first.isEmpty() || world.is(host, OfHost.IS_ADMITTED),
            leader == 0 ? Optional.empty() : Optional.of(idOf(world, leader)),
            members,
            clusterOf(world, host),
            Optional.empty(),
            /* awaitsPermit= */ false));
  }
}
