package io.github.multipaxos.transport.netty.wire;

import static io.github.multipaxos.transport.netty.wire.ValueEncoder.ballot;
import static io.github.multipaxos.transport.netty.wire.ValueEncoder.commands;
import static io.github.multipaxos.transport.netty.wire.ValueEncoder.decree;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.MembershipRefused;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.transport.netty.proto.Wire;

/**
 * Encodes frames that contain a Paxos message. There is one method per message type, and the
 * methods are listed in schema order.
 */
final class MessageEncoder {

  private static final int INITIAL_SUBMESSAGES = 8;

  private MessageEncoder() {}

  /** Returns the approximate number of submessages in the encoded message. */
  static int expectedSubmessages(Message message) {
    if (message instanceof Message.Accept accept
        && accept.decree() instanceof Decree.CommandBatch batch) {
      return INITIAL_SUBMESSAGES + batch.commands().size();
    }
    if (message instanceof Forward forward) {
      return INITIAL_SUBMESSAGES + forward.commands().size();
    }
    return message instanceof Relayed relayed
        ? INITIAL_SUBMESSAGES + expectedSubmessages(relayed.message())
        : INITIAL_SUBMESSAGES;
  }

  static void encode(FieldSink out, Message message) {
    if (message instanceof Message.PreVoteRequest m) {
      preVoteRequest(out, m);
    } else if (message instanceof Message.PreVoteResponse m) {
      preVoteResponse(out, m);
    } else if (message instanceof Message.Prepare m) {
      prepare(out, m);
    } else if (message instanceof Message.Promise m) {
      promise(out, m);
    } else if (message instanceof Message.Accept m) {
      accept(out, m);
    } else if (message instanceof Message.Accepted m) {
      accepted(out, m);
    } else if (message instanceof Message.Nack m) {
      nack(out, m);
    } else if (message instanceof Message.Chosen m) {
      chosen(out, m);
    } else if (message instanceof Message.TimeoutNow m) {
      timeoutNow(out, m);
    } else if (message instanceof Message.Heartbeat m) {
      heartbeat(out, m);
    } else if (message instanceof Message.HeartbeatAck m) {
      heartbeatAck(out, m);
    } else if (message instanceof Forward m) {
      forward(out, m);
    } else if (message instanceof Refused m) {
      refused(out, m);
    } else if (message instanceof ReadIndexRequest m) {
      readIndexRequest(out, m);
    } else if (message instanceof ReadIndexResponse m) {
      readIndexResponse(out, m);
    } else if (message instanceof Fetch m) {
      fetch(out, m);
    } else if (message instanceof Decrees m) {
      decrees(out, m);
    } else if (message instanceof SnapshotRequest m) {
      snapshotRequest(out, m);
    } else if (message instanceof SnapshotPart m) {
      snapshotPart(out, m);
    } else if (message instanceof MembershipRequest m) {
      membershipRequest(out, m);
    } else if (message instanceof MembershipRefused m) {
      membershipRefused(out, m);
    } else if (message instanceof SupportedVersions m) {
      supportedVersions(out, m);
    } else {
      RoutingEncoder.encode(out, (Message.Routing) message);
    }
  }

  private static void membershipRequest(FieldSink out, MembershipRequest m) {
    int part = out.begin(Wire.Frame.MEMBERSHIP_REQUEST_FIELD_NUMBER);
    out.bytes(Wire.MembershipRequest.CONFIGURATION_FIELD_NUMBER, m.next().toBytes());
    ValueEncoder.ballot(out, Wire.MembershipRequest.LEADER_FIELD_NUMBER, m.leader());
    out.end(part);
  }

  private static void membershipRefused(FieldSink out, MembershipRefused m) {
    int part = out.begin(Wire.Frame.MEMBERSHIP_REFUSED_FIELD_NUMBER);
    ValueEncoder.id(out, Wire.MembershipRefused.REQUEST_FIELD_NUMBER, m.request());
    out.bytes(Wire.MembershipRefused.REASON_FIELD_NUMBER, Bytes.utf8(m.reason()));
    out.end(part);
  }

  private static void supportedVersions(FieldSink out, SupportedVersions m) {
    int part = out.begin(Wire.Frame.SUPPORTED_VERSIONS_FIELD_NUMBER);
    ballot(out, Wire.SupportedVersions.BALLOT_FIELD_NUMBER, m.ballot());
    out.number(Wire.SupportedVersions.ROUND_FIELD_NUMBER, m.round());
    out.number(Wire.SupportedVersions.LEVEL_FIELD_NUMBER, m.versions().level());
    out.number(Wire.SupportedVersions.COMMAND_VERSION_FIELD_NUMBER, m.versions().commands());
    out.end(part);
  }

  private static void preVoteRequest(FieldSink out, Message.PreVoteRequest m) {
    int part = out.begin(Wire.Frame.PRE_VOTE_REQUEST_FIELD_NUMBER);
    ballot(out, Wire.PreVoteRequest.BALLOT_FIELD_NUMBER, m.ballot());
    out.number(Wire.PreVoteRequest.ATTEMPT_FIELD_NUMBER, m.attempt());
    out.end(part);
  }

  private static void preVoteResponse(FieldSink out, Message.PreVoteResponse m) {
    int part = out.begin(Wire.Frame.PRE_VOTE_RESPONSE_FIELD_NUMBER);
    ballot(out, Wire.PreVoteResponse.BALLOT_FIELD_NUMBER, m.ballot());
    out.number(Wire.PreVoteResponse.ATTEMPT_FIELD_NUMBER, m.attempt());
    out.number(Wire.PreVoteResponse.GRANTED_FIELD_NUMBER, m.granted() ? 1 : 0);
    ballot(out, Wire.PreVoteResponse.PROMISED_FIELD_NUMBER, m.promised());
    out.end(part);
  }

  private static void prepare(FieldSink out, Message.Prepare m) {
    int part = out.begin(Wire.Frame.PREPARE_FIELD_NUMBER);
    ballot(out, Wire.Prepare.BALLOT_FIELD_NUMBER, m.ballot());
    out.number(Wire.Prepare.FIRST_SLOT_FIELD_NUMBER, m.firstSlot());
    if (!m.released().equals(Ballot.NONE)) {
      ballot(out, Wire.Prepare.RELEASED_FIELD_NUMBER, m.released());
    }
    out.end(part);
  }

  private static void promise(FieldSink out, Message.Promise m) {
    int part = out.begin(Wire.Frame.PROMISE_FIELD_NUMBER);
    ballot(out, Wire.Promise.BALLOT_FIELD_NUMBER, m.ballot());
    out.number(Wire.Promise.FIRST_SLOT_FIELD_NUMBER, m.firstSlot());
    out.number(Wire.Promise.THROUGH_SLOT_FIELD_NUMBER, m.throughSlot());
    out.number(Wire.Promise.CHOSEN_THROUGH_FIELD_NUMBER, m.chosenThrough());
    out.number(Wire.Promise.FIRST_RETAINED_FIELD_NUMBER, m.firstRetained());
    m.votes()
        .forEach(
            (slot, vote) -> ValueEncoder.vote(out, Wire.Promise.VOTES_FIELD_NUMBER, slot, vote));
    out.number(Wire.Promise.FAULTY_THROUGH_FIELD_NUMBER, m.faultyThrough());
    out.number(Wire.Promise.CLOCK_MILLIS_FIELD_NUMBER, m.clockMillis());
    out.end(part);
  }

  private static void accept(FieldSink out, Message.Accept m) {
    int part = out.begin(Wire.Frame.ACCEPT_FIELD_NUMBER);
    ballot(out, Wire.Accept.BALLOT_FIELD_NUMBER, m.ballot());
    out.number(Wire.Accept.SLOT_FIELD_NUMBER, m.slot());
    decree(out, Wire.Accept.DECREE_FIELD_NUMBER, m.decree());
    out.number(Wire.Accept.CHOSEN_THROUGH_FIELD_NUMBER, m.chosenThrough());
    out.end(part);
  }

  private static void accepted(FieldSink out, Message.Accepted m) {
    int part = out.begin(Wire.Frame.ACCEPTED_FIELD_NUMBER);
    ballot(out, Wire.Accepted.BALLOT_FIELD_NUMBER, m.ballot());
    out.number(Wire.Accepted.SLOT_FIELD_NUMBER, m.slot());
    out.end(part);
  }

  private static void nack(FieldSink out, Message.Nack m) {
    int part = out.begin(Wire.Frame.NACK_FIELD_NUMBER);
    ballot(out, Wire.Nack.REJECTED_FIELD_NUMBER, m.rejected());
    ballot(out, Wire.Nack.PROMISED_FIELD_NUMBER, m.promised());
    out.end(part);
  }

  private static void chosen(FieldSink out, Message.Chosen m) {
    int part = out.begin(Wire.Frame.CHOSEN_FIELD_NUMBER);
    ballot(out, Wire.Chosen.BALLOT_FIELD_NUMBER, m.ballot());
    out.number(Wire.Chosen.THROUGH_FIELD_NUMBER, m.through());
    out.end(part);
  }

  private static void timeoutNow(FieldSink out, Message.TimeoutNow m) {
    int part = out.begin(Wire.Frame.TIMEOUT_NOW_FIELD_NUMBER);
    ballot(out, Wire.TimeoutNow.BALLOT_FIELD_NUMBER, m.ballot());
    out.end(part);
  }

  private static void heartbeat(FieldSink out, Message.Heartbeat m) {
    int part = out.begin(Wire.Frame.HEARTBEAT_FIELD_NUMBER);
    ballot(out, Wire.Heartbeat.BALLOT_FIELD_NUMBER, m.ballot());
    out.number(Wire.Heartbeat.ROUND_FIELD_NUMBER, m.round());
    out.number(Wire.Heartbeat.BARRIER_SLOT_FIELD_NUMBER, m.barrierSlot());
    out.number(Wire.Heartbeat.CHOSEN_THROUGH_FIELD_NUMBER, m.chosenThrough());
    out.number(Wire.Heartbeat.AGREED_SLOT_FIELD_NUMBER, m.agreed().slot());
    out.number(Wire.Heartbeat.AGREED_BASIS_FIELD_NUMBER, m.agreed().basis());
    out.fixed64(Wire.Heartbeat.AGREED_HASH_FIELD_NUMBER, m.agreed().hash());
    out.end(part);
  }

  private static void heartbeatAck(FieldSink out, Message.HeartbeatAck m) {
    int part = out.begin(Wire.Frame.HEARTBEAT_ACK_FIELD_NUMBER);
    ballot(out, Wire.HeartbeatAck.BALLOT_FIELD_NUMBER, m.ballot());
    out.number(Wire.HeartbeatAck.ROUND_FIELD_NUMBER, m.round());
    out.number(Wire.HeartbeatAck.CHOSEN_THROUGH_FIELD_NUMBER, m.chosenThrough());
    out.number(Wire.HeartbeatAck.STATE_SLOT_FIELD_NUMBER, m.state().slot());
    out.number(Wire.HeartbeatAck.STATE_BASIS_FIELD_NUMBER, m.state().basis());
    out.fixed64(Wire.HeartbeatAck.STATE_HASH_FIELD_NUMBER, m.state().hash());
    out.number(Wire.HeartbeatAck.GUARD_MILLIS_FIELD_NUMBER, m.guardMillis());
    out.number(Wire.HeartbeatAck.CLOCK_MILLIS_FIELD_NUMBER, m.clockMillis());
    out.end(part);
  }

  private static void forward(FieldSink out, Forward m) {
    int part = out.begin(Wire.Frame.FORWARD_FIELD_NUMBER);
    ballot(out, Wire.Forward.BALLOT_FIELD_NUMBER, m.ballot());
    commands(out, Wire.Forward.COMMANDS_FIELD_NUMBER, m.commands());
    out.end(part);
  }

  private static void refused(FieldSink out, Refused m) {
    int part = out.begin(Wire.Frame.REFUSED_FIELD_NUMBER);
    ballot(out, Wire.Refused.BALLOT_FIELD_NUMBER, m.ballot());
    for (CommandId id : m.ids()) {
      ValueEncoder.id(out, Wire.Refused.IDS_FIELD_NUMBER, id);
    }
    out.number(Wire.Refused.REASON_FIELD_NUMBER, reason(m.reason()));
    out.end(part);
  }

  private static int reason(Refused.Cause reason) {
    return switch (reason) {
      case OVERLOADED -> Wire.Refused.Code.OVERLOADED_VALUE;
      case NOT_LEADING -> Wire.Refused.Code.NOT_LEADING_VALUE;
      case UNKNOWN_BALLOT -> Wire.Refused.Code.UNKNOWN_BALLOT_VALUE;
    };
  }

  private static void readIndexRequest(FieldSink out, ReadIndexRequest m) {
    int part = out.begin(Wire.Frame.READ_INDEX_REQUEST_FIELD_NUMBER);
    out.number(Wire.ReadIndexRequest.BOOT_FIELD_NUMBER, m.boot());
    out.number(Wire.ReadIndexRequest.REQUEST_ID_FIELD_NUMBER, m.requestId());
    out.number(Wire.ReadIndexRequest.MAY_LEASE_FIELD_NUMBER, m.mayLease() ? 1 : 0);
    out.end(part);
  }

  private static void readIndexResponse(FieldSink out, ReadIndexResponse m) {
    int part = out.begin(Wire.Frame.READ_INDEX_RESPONSE_FIELD_NUMBER);
    out.number(Wire.ReadIndexResponse.BOOT_FIELD_NUMBER, m.boot());
    out.number(Wire.ReadIndexResponse.REQUEST_ID_FIELD_NUMBER, m.requestId());
    out.number(Wire.ReadIndexResponse.SLOT_FIELD_NUMBER, m.slot());
    out.number(Wire.ReadIndexResponse.MAY_LEASE_FIELD_NUMBER, m.mayLease() ? 1 : 0);
    out.end(part);
  }

  private static void fetch(FieldSink out, Fetch m) {
    int part = out.begin(Wire.Frame.FETCH_FIELD_NUMBER);
    out.number(Wire.Fetch.FIRST_SLOT_FIELD_NUMBER, m.firstSlot());
    out.number(Wire.Fetch.THROUGH_SLOT_FIELD_NUMBER, m.throughSlot());
    out.end(part);
  }

  private static void decrees(FieldSink out, Decrees m) {
    int part = out.begin(Wire.Frame.DECREES_FIELD_NUMBER);
    out.number(Wire.Decrees.FIRST_SLOT_FIELD_NUMBER, m.firstSlot());
    for (Decree decree : m.decrees()) {
      decree(out, Wire.Decrees.DECREES_FIELD_NUMBER, decree);
    }
    out.number(Wire.Decrees.CHOSEN_THROUGH_FIELD_NUMBER, m.chosenThrough());
    out.number(Wire.Decrees.FIRST_RETAINED_FIELD_NUMBER, m.firstRetained());
    out.number(Wire.Decrees.PREFIX_SLOT_FIELD_NUMBER, m.prefix().slot());
    out.fixed64(Wire.Decrees.PREFIX_HASH_FIELD_NUMBER, m.prefix().hash());
    out.end(part);
  }

  private static void snapshotRequest(FieldSink out, SnapshotRequest m) {
    int part = out.begin(Wire.Frame.SNAPSHOT_REQUEST_FIELD_NUMBER);
    out.number(Wire.SnapshotRequest.SLOT_FIELD_NUMBER, m.slot());
    out.number(Wire.SnapshotRequest.OFFSET_FIELD_NUMBER, m.offset());
    out.end(part);
  }

  private static void snapshotPart(FieldSink out, SnapshotPart m) {
    int part = out.begin(Wire.Frame.SNAPSHOT_PART_FIELD_NUMBER);
    out.number(Wire.SnapshotPart.SLOT_FIELD_NUMBER, m.snapshot().slot());
    out.number(Wire.SnapshotPart.TOTAL_BYTES_FIELD_NUMBER, m.snapshot().bytes());
    out.fixed32(Wire.SnapshotPart.CHECKSUM_FIELD_NUMBER, m.snapshot().checksum());
    out.number(Wire.SnapshotPart.OFFSET_FIELD_NUMBER, m.offset());
    out.bytes(Wire.SnapshotPart.PART_FIELD_NUMBER, m.part());
    out.end(part);
  }
}
