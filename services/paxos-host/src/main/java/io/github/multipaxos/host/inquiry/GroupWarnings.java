package io.github.multipaxos.host.inquiry;

import static io.github.multipaxos.model.ConfiguredMember.Kind.JOINING;
import static java.util.stream.Collectors.joining;

import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.group.HostedGroup;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.rules.Grants;
import io.github.multipaxos.host.rules.GroupState;
import io.github.multipaxos.host.rules.GroupState.Blank;
import io.github.multipaxos.host.rules.GroupState.Divided;
import io.github.multipaxos.host.rules.GroupState.Founding;
import io.github.multipaxos.host.rules.GroupState.Joining;
import io.github.multipaxos.host.rules.GroupState.Kept;
import io.github.multipaxos.host.rules.GroupState.Outside;
import io.github.multipaxos.host.rules.GroupState.Retiring;
import io.github.multipaxos.host.rules.GroupState.Vacating;
import io.github.multipaxos.host.rules.HoldUp;
import io.github.multipaxos.host.warning.HostWarning;
import io.github.multipaxos.host.warning.HostWarning.Kind;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.handle.NodeHandle;
import io.github.multipaxos.node.host.NodeSlot;
import io.github.multipaxos.node.peers.Lag;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Words the state of a group for an operator. Called by any thread. */
final class GroupWarnings {

  private GroupWarnings() {}

  /** Returns why the node of a group is not ready, whatever its replica says. */
  static Optional<HostWarning> obstacleOf(GroupKeeper keeper) {
    String group = keeper.hosted().group();
    GroupState state = keeper.state();
    if (state instanceof GroupState.Member
        || keeper.hosted().slot().status().failure().isPresent()) {
      return Optional.empty(); // a node that has failed waits for nothing
    } else if (state instanceof Blank blank) {
      return Optional.of(waitsTo(Kind.FOUNDING, group, blank.why()));
    } else if (state instanceof Outside outside) {
      String why = keeper.isLeaderNews() ? "a leader has just called" : outside.why();
      return Optional.of(waitsTo(Kind.JOINING, group, why));
    } else if (state instanceof Founding founding) {
      return founding.why().map(it -> waitsTo(Kind.FOUNDING, group, it));
    } else if (state instanceof Vacating vacating) {
      return Optional.of(
          waitsTo(Kind.FOUNDING, group, "it starts over, because " + vacating.why()));
    } else if (state instanceof Joining) {
      return Optional.of(new HostWarning(Kind.JOINING, whyJoining(keeper.hosted())));
    }
    return divisionOf(keeper).map(HostWarning::other);
  }

  private static String whyJoining(HostedGroup hosted) {
    NodeSlot<?, ?> slot = hosted.slot();
    NodeId self = hosted.start().note().replica();
    ClusterConfiguration members = slot.members();
    List<HoldUp> holdUps =
        slot.lagOf(self) == Lag.NONE && members.all(JOINING).contains(self)
            ? HoldUp.of(self, members, slot::lagOf)
            : List.of();
    return holdUps.isEmpty()
        ? "this host catches up to join the group '%s', and does not vote yet"
            .formatted(hosted.group())
        : "this host has caught up with the group '%s', and does not vote yet, because it waits for %s%s"
            .formatted(
                hosted.group(),
                holdUps.stream().map(HoldUp::toString).collect(joining(", and for ")),
                // A member whose log is full cannot accept the connection of a new host.
                holdUps.stream().anyMatch(it -> it.cause() == Lag.SILENT)
                    ? ". The status of the leader may name the cause"
                    : "");
  }

  /** Returns for which members a change waits, if the replica leads. */
  static Stream<HostWarning> holdUpsOf(GroupKeeper keeper) {
    NodeSlot<?, ?> slot = keeper.hosted().slot();
    ClusterConfiguration members = slot.members();
    if (!members.isChanging() || slot.ledMembers().isEmpty()) {
      return Stream.empty();
    }
    String group = keeper.hosted().group();
    Map<HoldUp, String> texts = new LinkedHashMap<>();
    for (NodeId waiting : members.all(JOINING)) {
      if (slot.lagOf(waiting) == Lag.NONE) {

        HoldUp.of(waiting, members, slot::lagOf)
            .forEach(
                it ->
                    texts.putIfAbsent(
                        it,
                        "member %s has caught up with the group '%s', but cannot vote, because it waits for %s"
                            .formatted(waiting, group, it)));
      }
    }
    HoldUp.among(members.all(JOINING), slot::lagOf).stream()
        .filter(HoldUp::needsOperator)
        .forEach(
            it ->
                texts.putIfAbsent(
                    it, "the group '%s' waits for the joining %s".formatted(group, it)));
    return texts.entrySet().stream()
        .map(
            it ->
                new HostWarning(
                    it.getKey().needsOperator() ? Kind.OTHER : Kind.HELD_UP, it.getValue()));
  }

  private static HostWarning waitsTo(Kind kind, String group, String why) {
    String verb = kind == Kind.JOINING ? "join" : "found";
    return new HostWarning(kind, "waits to %s the group '%s': %s".formatted(verb, group, why));
  }

  /** Returns why a replica refuses clients (rule F10). */
  static Optional<String> divisionOf(GroupKeeper keeper) {
    if (!(keeper.state() instanceof Divided divided)) {
      return Optional.empty();
    }
    // A replica that has just opened knows no leader yet, but has been told of two.
    String advice =
        !divided.isFirstHand() || keeper.hosted().slot().status().leader().isPresent()
            ? "Both may have acknowledged commands, so back up both. Then stop the hosts of the side"
                + " that you do not need, and give them empty volumes. The other side serves again"
                + " by itself"
            : "The cluster of this host has no leader. If you do not need its data, give its hosts"
                + " empty volumes";
    return Optional.of(
        ("the group '%s' has two histories, so this host refuses clients: host %d belongs to another"
                + " cluster of the same name. %s. If their other groups are healthy, move only this"
                + " group's files away (docs/operate/recover.md#two-recovered-survivors)")
            .formatted(keeper.hosted().group(), divided.rival(), advice));
  }

  /** Returns why the host must restart. */
  static Optional<String> restartOf(GroupKeeper keeper) {
    return keeper.state() instanceof Retiring retiring
        ? Optional.of(
            "the replica %s of the group '%s' must go, since %s"
                .formatted(
                    NodeHandle.of(keeper.hosted().node()).status().identity().node(),
                    keeper.hosted().group(),
                    retiring.why()))
        : Optional.empty();
  }

  /** Returns what an operator should know of a group besides its obstacle. */
  static Optional<String> adviceOn(
      GroupKeeper keeper, HostOptions options, HostDirectory directory) {
    HostedGroup hosted = keeper.hosted();
    String group = hosted.group();
    if (keeper.state() instanceof Kept kept) {
      return Optional.of(
          ("the replica %s is no member of the group '%s', but stays in %s, because %s. If its data"
                  + " is not needed, empty that volume")
              .formatted(
                  NodeHandle.of(hosted.node()).status().identity().node(),
                  group,
                  options.directoryOf(group),
                  kept.why()));
    } else if (hosted.slot().isSecondCluster()) {
      return Optional.of(
          ("the group '%s' has stopped, because another host has an earlier group of this name."
                  + " To begin anew, close it on every host, also on witnesses, and delete its"
                  + " directory and %s")
              .formatted(group, directory.notesOf(group)));
    } else if (keeper.isPaused()) {
      return Optional.of(
          "the fleet neither replaces nor removes members of the group '%s', because %s"
              .formatted(group, Grants.NOT_PLAIN));
    }
    // A fleet restarts by itself, and says so for the whole host.
    return restartOf(keeper)
        .filter(it -> options.fleet().isEmpty())
        .map(it -> "restart this host: " + it);
  }
}
