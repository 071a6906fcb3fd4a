package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.message.Introduction;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Reachability;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Boots;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decodes routing messages: {@link Reachability}, {@link Introduction} and {@link Relayed}. */
final class RoutingDecoder {

  private RoutingDecoder() {}

  static Message decode(int kind, ValueReader in) throws MalformedFrameException {
    return switch (kind) {
      case Wire.Frame.REACHABILITY_FIELD_NUMBER -> reachability(in);
      case Wire.Frame.INTRODUCTION_FIELD_NUMBER -> introduction(in);
      default -> throw new MalformedFrameException("a frame of an unknown kind, field " + kind);
    };
  }

  /** Decodes a relayed message: first the routing header, then the wrapped message. */
  static Message relayed(ValueReader in) throws MalformedFrameException {
    int outer = in.enter();
    NodeId from = in.node(Wire.Relay.FROM_FIELD_NUMBER);
    long bootId = in.fixed64(Wire.Relay.BOOT_ID_FIELD_NUMBER);
    NodeId to = in.node(Wire.Relay.TO_FIELD_NUMBER);
    int hops = in.uint31(Wire.Relay.HOPS_FIELD_NUMBER, "number of hops");
    in.leave(outer);
    int kind = in.submessageField();
    outer = in.enter();
    Message message = MessageDecoder.decode(kind, in);
    in.leave(outer);
    return new Relayed(from, bootId, to, hops, message);
  }

  private static Message reachability(ValueReader in) throws MalformedFrameException {
    SortedSet<NodeId> receivesFrom = new TreeSet<>();
    SortedMap<NodeId, Integer> hops = new TreeMap<>();
    while (in.isSubmessageNext(Wire.Reachability.MEMBERS_FIELD_NUMBER)) {
      int outer = in.enter(Wire.Reachability.MEMBERS_FIELD_NUMBER, "member");
      NodeId member = in.node(Wire.Reach.NODE_FIELD_NUMBER);
      if (in.flag(Wire.Reach.RECEIVES_FROM_FIELD_NUMBER)) {
        receivesFrom.add(member);
      }
      int distance = in.uint31(Wire.Reach.HOPS_FIELD_NUMBER, "number of hops");
      if (distance > 0) {
        hops.put(member, distance);
      }
      in.leave(outer);
    }
    return new Reachability(receivesFrom, hops);
  }

  /**
   * Decodes an {@link Introduction}, which carries a node's identity. Validation is left to the
   * constructors of the decoded values. For example, the constructors reject a {@linkplain Boots
   * boot history} with more entries than the boot count.
   */
  private static Message introduction(ValueReader in) throws MalformedFrameException {
    ClusterId cluster = new ClusterId(in.text(Wire.Introduction.CLUSTER_FIELD_NUMBER));
    NodeId node = in.node(Wire.Introduction.NODE_FIELD_NUMBER);
    long incarnation = in.fixed64(Wire.Introduction.INCARNATION_FIELD_NUMBER);
    long boot = in.number(Wire.Introduction.BOOT_FIELD_NUMBER);
    List<Long> bootIds = new ArrayList<>();
    while (in.isSubmessageNext(Wire.Introduction.BOOT_IDS_FIELD_NUMBER)) {
      int outer = in.enter(Wire.Introduction.BOOT_IDS_FIELD_NUMBER, "boot id");
      bootIds.add(in.fixed64(Wire.BootId.NUMBER_FIELD_NUMBER));
      in.leave(outer);
    }
    if (bootIds.isEmpty()) {
      throw new MalformedFrameException("an introduction without a boot id");
    }
    return new Introduction(
        new Identity(
            cluster,
            node,
            incarnation,
            new Boots(boot, bootIds),
            in.position(Wire.Introduction.OPENED_FIELD_NUMBER)));
  }
}
