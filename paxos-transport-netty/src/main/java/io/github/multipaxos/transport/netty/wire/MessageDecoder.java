package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.MembershipRefused;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.PrefixHash;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.util.List;
import java.util.SortedMap;

/**
 * Decodes Paxos messages, with one method per message type. Fields must be read in schema order. If
 * a message's constructor takes its parameters in schema order, the fields are read directly in the
 * argument list, which Java evaluates from left to right. If the constructor uses another order,
 * the fields are read into local variables first.
 */
final class MessageDecoder {

  private MessageDecoder() {}

  /** Decodes a message. {@code kind} is its field number in the frame. */
  static Message decode(int kind, ValueReader in) throws MalformedFrameException {
    return switch (kind) {
      case Wire.Frame.PRE_VOTE_REQUEST_FIELD_NUMBER -> preVoteRequest(in);
      case Wire.Frame.PRE_VOTE_RESPONSE_FIELD_NUMBER -> preVoteResponse(in);
      case Wire.Frame.PREPARE_FIELD_NUMBER -> prepare(in);
      case Wire.Frame.PROMISE_FIELD_NUMBER -> promise(in);
      case Wire.Frame.ACCEPT_FIELD_NUMBER -> accept(in);
      case Wire.Frame.ACCEPTED_FIELD_NUMBER -> accepted(in);
      case Wire.Frame.NACK_FIELD_NUMBER -> nack(in);
      case Wire.Frame.CHOSEN_FIELD_NUMBER -> chosen(in);
      case Wire.Frame.TIMEOUT_NOW_FIELD_NUMBER ->
          new Message.TimeoutNow(in.ballot(Wire.TimeoutNow.BALLOT_FIELD_NUMBER));
      case Wire.Frame.HEARTBEAT_FIELD_NUMBER -> heartbeat(in);
      case Wire.Frame.HEARTBEAT_ACK_FIELD_NUMBER -> heartbeatAck(in);
      case Wire.Frame.FORWARD_FIELD_NUMBER -> forward(in);
      case Wire.Frame.REFUSED_FIELD_NUMBER -> refused(in);
      case Wire.Frame.READ_INDEX_REQUEST_FIELD_NUMBER -> readIndexRequest(in);
      case Wire.Frame.READ_INDEX_RESPONSE_FIELD_NUMBER -> readIndexResponse(in);
      case Wire.Frame.FETCH_FIELD_NUMBER -> fetch(in);
      case Wire.Frame.DECREES_FIELD_NUMBER -> decrees(in);
      case Wire.Frame.SNAPSHOT_REQUEST_FIELD_NUMBER -> snapshotRequest(in);
      case Wire.Frame.SNAPSHOT_PART_FIELD_NUMBER -> snapshotPart(in);
      case Wire.Frame.MEMBERSHIP_REQUEST_FIELD_NUMBER -> membershipRequest(in);
      case Wire.Frame.MEMBERSHIP_REFUSED_FIELD_NUMBER -> membershipRefused(in);
      case Wire.Frame.SUPPORTED_VERSIONS_FIELD_NUMBER ->
          new SupportedVersions(
              in.ballot(Wire.SupportedVersions.BALLOT_FIELD_NUMBER),
              in.number(Wire.SupportedVersions.ROUND_FIELD_NUMBER),
              in.versions(
                  Wire.SupportedVersions.LEVEL_FIELD_NUMBER,
                  Wire.SupportedVersions.COMMAND_VERSION_FIELD_NUMBER));
      default -> RoutingDecoder.decode(kind, in);
    };
  }

  private static Message preVoteRequest(ValueReader in) throws MalformedFrameException {
    return new Message.PreVoteRequest(
        in.ballot(Wire.PreVoteRequest.BALLOT_FIELD_NUMBER),
        in.number(Wire.PreVoteRequest.ATTEMPT_FIELD_NUMBER));
  }

  private static Message preVoteResponse(ValueReader in) throws MalformedFrameException {
    return new Message.PreVoteResponse(
        in.ballot(Wire.PreVoteResponse.BALLOT_FIELD_NUMBER),
        in.number(Wire.PreVoteResponse.ATTEMPT_FIELD_NUMBER),
        in.flag(Wire.PreVoteResponse.GRANTED_FIELD_NUMBER),
        in.ballot(Wire.PreVoteResponse.PROMISED_FIELD_NUMBER));
  }

  private static Message prepare(ValueReader in) throws MalformedFrameException {
    Ballot ballot = in.ballot(Wire.Prepare.BALLOT_FIELD_NUMBER);
    long firstSlot = in.slot(Wire.Prepare.FIRST_SLOT_FIELD_NUMBER);
    boolean isReleased = in.isSubmessageNext(Wire.Prepare.RELEASED_FIELD_NUMBER);
    Ballot released = isReleased ? in.ballot(Wire.Prepare.RELEASED_FIELD_NUMBER) : Ballot.NONE;
    return new Message.Prepare(ballot, firstSlot, released);
  }

  private static Message promise(ValueReader in) throws MalformedFrameException {
    Ballot ballot = in.ballot(Wire.Promise.BALLOT_FIELD_NUMBER);
    long firstSlot = in.slot(Wire.Promise.FIRST_SLOT_FIELD_NUMBER);
    long throughSlot = in.slot(Wire.Promise.THROUGH_SLOT_FIELD_NUMBER);
    long chosenThrough = in.slot(Wire.Promise.CHOSEN_THROUGH_FIELD_NUMBER);
    long firstRetained = in.slot(Wire.Promise.FIRST_RETAINED_FIELD_NUMBER);
    SortedMap<Long, Vote> votes = in.votes(Wire.Promise.VOTES_FIELD_NUMBER);
    long faultyThrough = in.slot(Wire.Promise.FAULTY_THROUGH_FIELD_NUMBER);
    long clockMillis = in.number(Wire.Promise.CLOCK_MILLIS_FIELD_NUMBER);
    return new Message.Promise(
        ballot,
        firstSlot,
        throughSlot,
        chosenThrough,
        firstRetained,
        faultyThrough,
        votes,
        clockMillis);
  }

  private static Message accept(ValueReader in) throws MalformedFrameException {
    return new Message.Accept(
        in.ballot(Wire.Accept.BALLOT_FIELD_NUMBER),
        in.slot(Wire.Accept.SLOT_FIELD_NUMBER),
        in.decree(Wire.Accept.DECREE_FIELD_NUMBER),
        in.slot(Wire.Accept.CHOSEN_THROUGH_FIELD_NUMBER));
  }

  private static Message accepted(ValueReader in) throws MalformedFrameException {
    return new Message.Accepted(
        in.ballot(Wire.Accepted.BALLOT_FIELD_NUMBER), in.slot(Wire.Accepted.SLOT_FIELD_NUMBER));
  }

  private static Message nack(ValueReader in) throws MalformedFrameException {
    return new Message.Nack(
        in.ballot(Wire.Nack.REJECTED_FIELD_NUMBER), in.ballot(Wire.Nack.PROMISED_FIELD_NUMBER));
  }

  private static Message chosen(ValueReader in) throws MalformedFrameException {
    return new Message.Chosen(
        in.ballot(Wire.Chosen.BALLOT_FIELD_NUMBER), in.slot(Wire.Chosen.THROUGH_FIELD_NUMBER));
  }

  private static Message heartbeat(ValueReader in) throws MalformedFrameException {
    return new Message.Heartbeat(
        in.ballot(Wire.Heartbeat.BALLOT_FIELD_NUMBER),
        in.number(Wire.Heartbeat.ROUND_FIELD_NUMBER),
        in.slot(Wire.Heartbeat.BARRIER_SLOT_FIELD_NUMBER),
        in.slot(Wire.Heartbeat.CHOSEN_THROUGH_FIELD_NUMBER),
        in.state(
            Wire.Heartbeat.AGREED_SLOT_FIELD_NUMBER,
            Wire.Heartbeat.AGREED_BASIS_FIELD_NUMBER,
            Wire.Heartbeat.AGREED_HASH_FIELD_NUMBER));
  }

  private static Message heartbeatAck(ValueReader in) throws MalformedFrameException {
    Ballot ballot = in.ballot(Wire.HeartbeatAck.BALLOT_FIELD_NUMBER);
    long round = in.number(Wire.HeartbeatAck.ROUND_FIELD_NUMBER);
    long chosenThrough = in.slot(Wire.HeartbeatAck.CHOSEN_THROUGH_FIELD_NUMBER);
    StateHash state =
        in.state(
            Wire.HeartbeatAck.STATE_SLOT_FIELD_NUMBER,
            Wire.HeartbeatAck.STATE_BASIS_FIELD_NUMBER,
            Wire.HeartbeatAck.STATE_HASH_FIELD_NUMBER);
    long guardMillis = in.number(Wire.HeartbeatAck.GUARD_MILLIS_FIELD_NUMBER);
    long clockMillis = in.number(Wire.HeartbeatAck.CLOCK_MILLIS_FIELD_NUMBER);
    return new Message.HeartbeatAck(ballot, round, chosenThrough, guardMillis, state, clockMillis);
  }

  private static Message forward(ValueReader in) throws MalformedFrameException {
    return new Forward(
        in.ballot(Wire.Forward.BALLOT_FIELD_NUMBER),
        in.commands(Wire.Forward.COMMANDS_FIELD_NUMBER));
  }

  private static Message refused(ValueReader in) throws MalformedFrameException {
    return new Refused(
        in.ballot(Wire.Refused.BALLOT_FIELD_NUMBER),
        in.ids(Wire.Refused.IDS_FIELD_NUMBER),
        reason(in.number(Wire.Refused.REASON_FIELD_NUMBER)));
  }

  private static Refused.Cause reason(long number) throws MalformedFrameException {
    if (number == Wire.Refused.Code.OVERLOADED_VALUE) {
      return Refused.Cause.OVERLOADED;
    } else if (number == Wire.Refused.Code.NOT_LEADING_VALUE) {
      return Refused.Cause.NOT_LEADING;
    } else if (number == Wire.Refused.Code.UNKNOWN_BALLOT_VALUE) {
      return Refused.Cause.UNKNOWN_BALLOT;
    }
    throw new MalformedFrameException("a refusal for reason " + number);
  }

  private static Message readIndexRequest(ValueReader in) throws MalformedFrameException {
    return new ReadIndexRequest(
        in.number(Wire.ReadIndexRequest.BOOT_FIELD_NUMBER),
        in.number(Wire.ReadIndexRequest.REQUEST_ID_FIELD_NUMBER),
        in.flag(Wire.ReadIndexRequest.MAY_LEASE_FIELD_NUMBER));
  }

  private static Message readIndexResponse(ValueReader in) throws MalformedFrameException {
    return new ReadIndexResponse(
        in.number(Wire.ReadIndexResponse.BOOT_FIELD_NUMBER),
        in.number(Wire.ReadIndexResponse.REQUEST_ID_FIELD_NUMBER),
        in.slot(Wire.ReadIndexResponse.SLOT_FIELD_NUMBER),
        in.flag(Wire.ReadIndexResponse.MAY_LEASE_FIELD_NUMBER));
  }

  private static Message fetch(ValueReader in) throws MalformedFrameException {
    return new Fetch(
        in.slot(Wire.Fetch.FIRST_SLOT_FIELD_NUMBER), in.slot(Wire.Fetch.THROUGH_SLOT_FIELD_NUMBER));
  }

  private static Message decrees(ValueReader in) throws MalformedFrameException {
    long firstSlot = in.slot(Wire.Decrees.FIRST_SLOT_FIELD_NUMBER);
    List<Decree> decrees = in.decrees(Wire.Decrees.DECREES_FIELD_NUMBER);
    return new Decrees(
        firstSlot,
        decrees,
        in.slot(Wire.Decrees.CHOSEN_THROUGH_FIELD_NUMBER),
        in.slot(Wire.Decrees.FIRST_RETAINED_FIELD_NUMBER),
        new PrefixHash(
            in.slot(Wire.Decrees.PREFIX_SLOT_FIELD_NUMBER),
            in.fixed64(Wire.Decrees.PREFIX_HASH_FIELD_NUMBER)));
  }

  private static Message snapshotRequest(ValueReader in) throws MalformedFrameException {
    return new SnapshotRequest(
        in.slot(Wire.SnapshotRequest.SLOT_FIELD_NUMBER),
        in.count(Wire.SnapshotRequest.OFFSET_FIELD_NUMBER, "offset"));
  }

  private static Message snapshotPart(ValueReader in) throws MalformedFrameException {
    SnapshotId snapshot =
        new SnapshotId(
            in.slot(Wire.SnapshotPart.SLOT_FIELD_NUMBER),
            in.count(Wire.SnapshotPart.TOTAL_BYTES_FIELD_NUMBER, "size"),
            in.fixed32(Wire.SnapshotPart.CHECKSUM_FIELD_NUMBER));
    long offset = in.count(Wire.SnapshotPart.OFFSET_FIELD_NUMBER, "offset");
    Bytes part = in.bytes(Wire.SnapshotPart.PART_FIELD_NUMBER);
    if (part.size() > snapshot.bytes() - offset) {
      throw new MalformedFrameException(
          "a part of a snapshot that begins at offset "
              + offset
              + " and exceeds the snapshot's size of "
              + snapshot.bytes());
    }
    return new SnapshotPart(snapshot, offset, part);
  }

  private static Message membershipRequest(ValueReader in) throws MalformedFrameException {
    ClusterConfiguration next =
        ClusterConfiguration.of(in.bytes(Wire.MembershipRequest.CONFIGURATION_FIELD_NUMBER));
    return new MembershipRequest(in.ballot(Wire.MembershipRequest.LEADER_FIELD_NUMBER), next);
  }

  private static Message membershipRefused(ValueReader in) throws MalformedFrameException {
    CommandId request = in.id(Wire.MembershipRefused.REQUEST_FIELD_NUMBER);
    String reason = in.text(Wire.MembershipRefused.REASON_FIELD_NUMBER);
    if (reason.length() > MembershipRefused.MAX_REASON) {
      throw new MalformedFrameException(
          "a refusal with a reason of " + reason.length() + " characters");
    }
    return new MembershipRefused(request, reason);
  }
}
