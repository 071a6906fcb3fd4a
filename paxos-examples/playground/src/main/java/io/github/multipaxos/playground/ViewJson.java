package io.github.multipaxos.playground;

import static io.github.multipaxos.playground.JsonText.array;
import static io.github.multipaxos.playground.JsonText.member;
import static io.github.multipaxos.playground.JsonText.object;
import static io.github.multipaxos.playground.JsonText.text;

import io.github.multipaxos.testkit.scenario.ClusterView;
import io.github.multipaxos.testkit.scenario.FreeRun;
import io.github.multipaxos.testkit.scenario.MembersView;
import java.util.List;

/** Writes the state of a cluster as JSON. */
final class ViewJson {

  private ViewJson() {}

  static String of(List<String> output, ClusterView view, MembersView members) {
    return object(
        member("output", array(output, JsonText::text)),
        member("nodes", array(view.nodes(), ViewJson::node)),
        member("messages", array(view.messages(), ViewJson::packet)),
        member("members", array(members.nodes(), ViewJson::standing)),
        member("quorums", array(members.quorums(), ViewJson::quorum)),
        member("cuts", array(view.cuts(), JsonText::text)));
  }

  static String of(List<String> output, FreeRun run) {
    return object(
        member("view", of(output, run.view(), run.members())),
        member("flights", array(run.flights(), ViewJson::flight)),
        member("timers", array(run.timers(), ViewJson::timer)));
  }

  static String ofError(String message) {
    return object(member("error", text(message)));
  }

  private static String node(ClusterView.Node node) {
    return object(
        member("id", node.id()),
        member("role", text(node.role())),
        member("leader", text(node.leader())),
        member("promised", text(node.promised())),
        member("promisedOnDisk", text(node.promisedOnDisk())),
        member("chosenThrough", node.chosenThrough()),
        member("isStalled", node.isStalled()),
        member("entries", array(node.entries(), ViewJson::entry)));
  }

  private static String flight(FreeRun.Flight flight) {
    return object(member("age", flight.age()), member("ticks", flight.ticks()));
  }

  private static String timer(FreeRun.Timer timer) {
    return object(member("id", timer.id()), member("ticksLeft", timer.ticksLeft()));
  }

  private static String standing(MembersView.Standing standing) {
    return object(
        member("id", standing.id()),
        member("epoch", standing.epoch()),
        member("kind", text(standing.kind())),
        member("isSettled", standing.isSettled()));
  }

  private static String quorum(MembersView.Quorum quorum) {
    return object(
        member("epoch", quorum.epoch()),
        member("votes", array(quorum.votes(), String::valueOf)),
        member("size", quorum.size()));
  }

  private static String entry(ClusterView.SlotView entry) {
    return object(
        member("slot", entry.slot()),
        member("ballot", text(entry.ballot())),
        member("decree", text(entry.decree())),
        member("isDurable", entry.isDurable()));
  }

  private static String packet(ClusterView.PacketView packet) {
    return object(
        member("from", packet.from()),
        member("to", packet.to()),
        member("kind", text(packet.kind())),
        member("text", text(packet.text())),
        member("isHeld", packet.isHeld()),
        member("selection", text(packet.selection())));
  }
}
