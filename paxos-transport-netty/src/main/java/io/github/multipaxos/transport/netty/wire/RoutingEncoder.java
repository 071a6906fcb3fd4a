package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.message.Introduction;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Reachability;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.util.SortedSet;
import java.util.TreeSet;

/** Encodes routing messages: {@link Reachability}, {@link Introduction} and {@link Relayed}. */
final class RoutingEncoder {

  private RoutingEncoder() {}

  static void encode(FieldSink out, Message.Routing message) {
    if (message instanceof Relayed m) {
      relay(out, m);
      MessageEncoder.encode(out, m.message());
    } else if (message instanceof Reachability m) {
      reachability(out, m);
    } else if (message instanceof Introduction m) {
      introduction(out, m.identity());
    } else {
      throw new IllegalArgumentException("no encoding for " + message.getClass());
    }
  }

  private static void relay(FieldSink out, Relayed m) {
    int part = out.begin(Wire.Frame.RELAY_FIELD_NUMBER);
    out.number(Wire.Relay.FROM_FIELD_NUMBER, m.from().value());
    out.fixed64(Wire.Relay.BOOT_ID_FIELD_NUMBER, m.bootId());
    out.number(Wire.Relay.TO_FIELD_NUMBER, m.to().value());
    out.number(Wire.Relay.HOPS_FIELD_NUMBER, m.hops());
    out.end(part);
  }

  private static void reachability(FieldSink out, Reachability m) {
    int part = out.begin(Wire.Frame.REACHABILITY_FIELD_NUMBER);
    SortedSet<NodeId> members = new TreeSet<>(m.receivesFrom());
    members.addAll(m.hops().keySet());
    for (NodeId member : members) {
      int reach = out.begin(Wire.Reachability.MEMBERS_FIELD_NUMBER);
      out.number(Wire.Reach.NODE_FIELD_NUMBER, member.value());
      out.number(Wire.Reach.RECEIVES_FROM_FIELD_NUMBER, m.receivesFrom().contains(member) ? 1 : 0);
      out.number(Wire.Reach.HOPS_FIELD_NUMBER, m.hops().getOrDefault(member, 0));
      out.end(reach);
    }
    out.end(part);
  }

  private static void introduction(FieldSink out, Identity identity) {
    int part = out.begin(Wire.Frame.INTRODUCTION_FIELD_NUMBER);
    out.bytes(Wire.Introduction.CLUSTER_FIELD_NUMBER, Bytes.utf8(identity.cluster().name()));
    out.number(Wire.Introduction.NODE_FIELD_NUMBER, identity.node().value());
    out.fixed64(Wire.Introduction.INCARNATION_FIELD_NUMBER, identity.incarnation());
    out.number(Wire.Introduction.BOOT_FIELD_NUMBER, identity.boot());
    for (long bootId : identity.boots().bootIds()) {
      int number = out.begin(Wire.Introduction.BOOT_IDS_FIELD_NUMBER);
      out.fixed64(Wire.BootId.NUMBER_FIELD_NUMBER, bootId);
      out.end(number);
    }
    ValueEncoder.position(out, Wire.Introduction.OPENED_FIELD_NUMBER, identity.opened());
    out.end(part);
  }
}
