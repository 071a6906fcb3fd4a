package io.github.multipaxos.server;

import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.identity.FleetName;
import io.github.multipaxos.text.Settings;
import java.util.ArrayList;
import java.util.List;

/** What a server must know of its fleet before the host starts, to choose its port for clients. */
final class FleetMembers {

  /** The size may grow while the server runs, so this many hosts are assumed. */
  private static final int ASSUMED = 100;

  private FleetMembers() {}

  /** Returns the id of this host. */
  static NodeId self(Settings settings) {
    String template = settings.get("fleet.address", FleetMembers::requireTemplate).orElseThrow();
    return settings
        .get("fleet.self", name -> NodeId.of(1 + FleetName.ordinal(name, template)))
        .orElseThrow();
  }

  private static String requireTemplate(String text) {
    if (!text.contains("{}")) {
      throw new IllegalArgumentException(
          "expected an address with {} for the ordinal, such as kv-{}.kv.shop.svc:7001");
    }
    return text;
  }

  /** Returns this host, and those that the fleet may have beside it. */
  static Members possible(Settings settings) {
    NodeId self = self(settings);
    return settings.get("fleet.address", template -> possible(template, self)).orElseThrow();
  }

  private static Members possible(String template, NodeId self) {
    List<Member> members = new ArrayList<>(List.of(member(template, self.value())));
    for (int id = 1; id <= ASSUMED; id++) {
      try {
        if (id != self.value()) {
          members.add(member(template, id));
        }
      } catch (IllegalArgumentException e) {
        break; // the port has room for no further digit
      }
    }
    return Members.of(members);
  }

  private static Member member(String template, int id) {
    return Member.parse(NodeId.of(id), template.replace("{}", String.valueOf(id - 1)));
  }
}
