package io.github.multipaxos.transport.netty.wire;

import com.google.protobuf.ByteString;
import io.github.multipaxos.message.Decrees;
import io.github.multipaxos.message.Fetch;
import io.github.multipaxos.message.Forward;
import io.github.multipaxos.message.Introduction;
import io.github.multipaxos.message.MembershipRefused;
import io.github.multipaxos.message.MembershipRequest;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.message.Reachability;
import io.github.multipaxos.message.ReadIndexRequest;
import io.github.multipaxos.message.ReadIndexResponse;
import io.github.multipaxos.message.Refused;
import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.message.SnapshotPart;
import io.github.multipaxos.message.SnapshotRequest;
import io.github.multipaxos.message.SupportedVersions;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.LogPosition;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.node.peers.Extension;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Maps frames to the generated classes. {@link FromProtobuf} is the inverse. */
final class ToProtobuf {

  private ToProtobuf() {}

  static Wire.Frame frame(Frame frame) {
    Wire.Frame.Builder to = Wire.Frame.newBuilder();
    if (frame instanceof Frame.MessageFrame carrier) {
      set(to, carrier.message());
    } else if (frame instanceof Frame.Alive alive) {
      to.setAlive(
          Wire.Alive.newBuilder()
              .setReached(position(alive.reached()))
              .setClusterId(alive.clusterId()));
    } else if (frame instanceof Hello hello) {
      to.setHello(hello(hello));
    } else if (frame instanceof Refusal refusal) {
      to.setRefusal(
          Wire.Refusal.newBuilder()
              .setReason(Wire.Refusal.Code.valueOf(refusal.reason().name()))
              .setDetailBytes(text(refusal.detail())));
    }
    return to.build();
  }

  private static Wire.Hello.Builder hello(Hello hello) {
    SortedMap<NodeId, Long> voters = hello.directories().incarnations();
    return Wire.Hello.newBuilder()
        .setMagic(Hello.MAGIC)
        .setVersion(hello.version())
        .setOldestVersion(hello.oldestVersion())
        .setCluster(hello.cluster())
        .setFrom(hello.from())
        .setTo(hello.to())
        .setIncarnation(hello.incarnation())
        .setBoot(hello.boot())
        .setBootId(hello.bootId())
        .setMaxFrameBytes(hello.maxFrameBytes())
        .addAllMembers(hello.members())
        .addAllEarlierBootIds(hello.earlierBootIds())
        .setKnownIncarnation(hello.knownIncarnation())
        .setOpened(position(hello.opened()))
        .setAddress(hello.address())
        .setLevel(hello.supported().level())
        .setCommandVersion(hello.supported().commands())
        .addAllVoters(voters.keySet().stream().map(NodeId::value).toList())
        .addAllVoterIncarnations(voters.values())
        .setClusterId(hello.clusterId())
        .setMachineKind(hello.kind());
  }

  /** The most frequent messages come first. */
  private static void set(Wire.Frame.Builder to, Message message) {
    switch (message) {
      case Message.Accept m ->
          to.setAccept(
              Wire.Accept.newBuilder()
                  .setBallot(ballot(m.ballot()))
                  .setSlot(m.slot())
                  .setDecree(decree(m.decree()))
                  .setChosenThrough(m.chosenThrough()));
      case Message.Accepted m ->
          to.setAccepted(
              Wire.Accepted.newBuilder().setBallot(ballot(m.ballot())).setSlot(m.slot()));
      case Message.Chosen m ->
          to.setChosen(
              Wire.Chosen.newBuilder().setBallot(ballot(m.ballot())).setThrough(m.through()));
      case Forward m -> to.setForward(forward(m));
      default -> setOther(to, message);
    }
  }

  private static void setOther(Wire.Frame.Builder to, Message message) {
    switch (message) {
      case Message.Heartbeat m -> to.setHeartbeat(heartbeat(m));
      case Message.HeartbeatAck m -> to.setHeartbeatAck(heartbeatAck(m));
      case ReadIndexRequest m ->
          to.setReadIndexRequest(
              Wire.ReadIndexRequest.newBuilder()
                  .setBoot(m.boot())
                  .setRequestId(m.requestId())
                  .setMayLease(flag(m.mayLease())));
      case ReadIndexResponse m ->
          to.setReadIndexResponse(
              Wire.ReadIndexResponse.newBuilder()
                  .setBoot(m.boot())
                  .setRequestId(m.requestId())
                  .setSlot(m.slot())
                  .setMayLease(flag(m.mayLease())));
      case Message.PreVoteRequest m ->
          to.setPreVoteRequest(
              Wire.PreVoteRequest.newBuilder()
                  .setBallot(ballot(m.ballot()))
                  .setAttempt(m.attempt()));
      case Message.PreVoteResponse m ->
          to.setPreVoteResponse(
              Wire.PreVoteResponse.newBuilder()
                  .setBallot(ballot(m.ballot()))
                  .setAttempt(m.attempt())
                  .setGranted(flag(m.granted()))
                  .setPromised(ballot(m.promised())));
      case Message.Prepare m -> to.setPrepare(prepare(m));
      case Message.Promise m -> to.setPromise(promise(m));
      case Message.Nack m ->
          to.setNack(
              Wire.Nack.newBuilder()
                  .setRejected(ballot(m.rejected()))
                  .setPromised(ballot(m.promised())));
      case Message.TimeoutNow m ->
          to.setTimeoutNow(Wire.TimeoutNow.newBuilder().setBallot(ballot(m.ballot())));
      case Refused m -> to.setRefused(refused(m));
      case Fetch m ->
          to.setFetch(
              Wire.Fetch.newBuilder().setFirstSlot(m.firstSlot()).setThroughSlot(m.throughSlot()));
      case Decrees m -> to.setDecrees(decrees(m));
      case SnapshotRequest m ->
          to.setSnapshotRequest(
              Wire.SnapshotRequest.newBuilder().setSlot(m.slot()).setOffset(m.offset()));
      case SnapshotPart m -> to.setSnapshotPart(snapshotPart(m));
      case MembershipRequest m ->
          to.setMembershipRequest(
              Wire.MembershipRequest.newBuilder()
                  .setConfiguration(ByteStrings.wrap(m.next().toBytes()))
                  .setLeader(ballot(m.leader())));
      case MembershipRefused m ->
          to.setMembershipRefused(
              Wire.MembershipRefused.newBuilder()
                  .setRequest(id(m.request()))
                  .setReasonBytes(text(m.reason())));
      case SupportedVersions m ->
          to.setSupportedVersions(
              Wire.SupportedVersions.newBuilder()
                  .setBallot(ballot(m.ballot()))
                  .setRound(m.round())
                  .setLevel(m.versions().level())
                  .setCommandVersion(m.versions().commands()));
      case Reachability m -> to.setReachability(reachability(m));
      case Introduction m -> to.setIntroduction(introduction(m.identity()));
      case Relayed m ->
          Extension.in(m)
              .ifPresentOrElse(it -> to.setExtension(extension(it)), () -> setRelayed(to, m));
      default -> throw new IllegalArgumentException("no encoding for " + message.getClass());
    }
  }

  private static void setRelayed(Wire.Frame.Builder to, Relayed m) {
    to.setRelay(
        Wire.Relay.newBuilder()
            .setFrom(m.from().value())
            .setBootId(m.bootId())
            .setTo(m.to().value())
            .setHops(m.hops()));
    set(to, m.message());
  }

  private static Wire.Extension.Builder extension(Extension m) {
    return Wire.Extension.newBuilder()
        .setFrom(m.from().value())
        .setBootId(m.bootId())
        .setKind(m.kind())
        .setBody(ByteStrings.wrap(m.body()));
  }

  private static Wire.Forward.Builder forward(Forward m) {
    return Wire.Forward.newBuilder()
        .setBallot(ballot(m.ballot()))
        .setFlatCommands(ByteStrings.wrap(m.commandList().encoded()));
  }

  private static Wire.Heartbeat.Builder heartbeat(Message.Heartbeat m) {
    return Wire.Heartbeat.newBuilder()
        .setBallot(ballot(m.ballot()))
        .setRound(m.round())
        .setBarrierSlot(m.barrierSlot())
        .setChosenThrough(m.chosenThrough())
        .setAgreedSlot(m.agreed().slot())
        .setAgreedBasis(m.agreed().basis())
        .setAgreedHash(m.agreed().hash());
  }

  private static Wire.HeartbeatAck.Builder heartbeatAck(Message.HeartbeatAck m) {
    return Wire.HeartbeatAck.newBuilder()
        .setBallot(ballot(m.ballot()))
        .setRound(m.round())
        .setChosenThrough(m.chosenThrough())
        .setStateSlot(m.state().slot())
        .setStateBasis(m.state().basis())
        .setStateHash(m.state().hash())
        .setGuardMillis(m.guardMillis())
        .setClockMillis(m.clockMillis());
  }

  private static Wire.Prepare.Builder prepare(Message.Prepare m) {
    Wire.Prepare.Builder to =
        Wire.Prepare.newBuilder().setBallot(ballot(m.ballot())).setFirstSlot(m.firstSlot());
    return m.released().equals(Ballot.NONE) ? to : to.setReleased(ballot(m.released()));
  }

  private static Wire.Promise.Builder promise(Message.Promise m) {
    Wire.Promise.Builder to =
        Wire.Promise.newBuilder()
            .setBallot(ballot(m.ballot()))
            .setFirstSlot(m.firstSlot())
            .setThroughSlot(m.throughSlot())
            .setChosenThrough(m.chosenThrough())
            .setFirstRetained(m.firstRetained())
            .setFaultyThrough(m.faultyThrough())
            .setClockMillis(m.clockMillis());
    m.votes().forEach((slot, vote) -> to.addVotes(vote(slot, vote)));
    return to;
  }

  private static Wire.Refused.Builder refused(Refused m) {
    Wire.Refused.Builder to = Wire.Refused.newBuilder().setBallot(ballot(m.ballot()));
    m.ids().forEach(id -> to.addIds(id(id)));
    return to.setReasonValue(
        switch (m.reason()) {
          case OVERLOADED -> Wire.Refused.Code.OVERLOADED_VALUE;
          case NOT_LEADING -> Wire.Refused.Code.NOT_LEADING_VALUE;
          case UNKNOWN_BALLOT -> Wire.Refused.Code.UNKNOWN_BALLOT_VALUE;
        });
  }

  private static Wire.Decrees.Builder decrees(Decrees m) {
    Wire.Decrees.Builder to =
        Wire.Decrees.newBuilder()
            .setFirstSlot(m.firstSlot())
            .setChosenThrough(m.chosenThrough())
            .setFirstRetained(m.firstRetained())
            .setPrefixSlot(m.prefix().slot())
            .setPrefixHash(m.prefix().hash());
    m.decrees().forEach(decree -> to.addDecrees(decree(decree)));
    return to;
  }

  private static Wire.SnapshotPart.Builder snapshotPart(SnapshotPart m) {
    return Wire.SnapshotPart.newBuilder()
        .setSlot(m.snapshot().slot())
        .setTotalBytes(m.snapshot().bytes())
        .setChecksum(m.snapshot().checksum())
        .setOffset(m.offset())
        .setPart(ByteStrings.wrap(m.part()));
  }

  private static Wire.Reachability.Builder reachability(Reachability m) {
    Wire.Reachability.Builder to = Wire.Reachability.newBuilder();
    SortedSet<NodeId> members = new TreeSet<>(m.receivesFrom());
    members.addAll(m.hops().keySet());
    for (NodeId member : members) {
      to.addMembers(
          Wire.Reach.newBuilder()
              .setNode(member.value())
              .setReceivesFrom(flag(m.receivesFrom().contains(member)))
              .setHops(m.hops().getOrDefault(member, 0)));
    }
    return to;
  }

  private static Wire.Introduction.Builder introduction(Identity identity) {
    Wire.Introduction.Builder to =
        Wire.Introduction.newBuilder()
            .setCluster(identity.cluster().name())
            .setNode(identity.node().value())
            .setIncarnation(identity.incarnation())
            .setBoot(identity.boot())
            .setOpened(position(identity.opened()));
    identity.boots().bootIds().forEach(id -> to.addBootIds(Wire.BootId.newBuilder().setNumber(id)));
    return to;
  }

  private static Wire.Vote.Builder vote(long slot, Vote vote) {
    return Wire.Vote.newBuilder()
        .setSlot(slot)
        .setBallot(ballot(vote.ballot()))
        .setDecree(decree(vote.decree()));
  }

  private static Wire.Decree.Builder decree(Decree decree) {
    Wire.Decree.Builder to = Wire.Decree.newBuilder();
    if (decree instanceof Decree.CommandBatch batch) {
      return to.setBatch(batch(batch));
    } else if (decree instanceof Decree.StopSign sign) {
      return to.setStopSign(
          Wire.StopSign.newBuilder()
              .setConfiguration(ByteStrings.wrap(sign.next().toBytes()))
              .setSuccessor(sign.successor().value()));
    }
    return to.setNoop(Wire.Noop.getDefaultInstance());
  }

  private static Wire.CommandBatch.Builder batch(Decree.CommandBatch batch) {
    return Wire.CommandBatch.newBuilder()
        .setClockMillis(batch.clockMillis())
        .setElapsedMillis(batch.elapsedMillis())
        .setFlatCommands(ByteStrings.wrap(batch.commandList().encoded()));
  }

  private static Wire.CommandId.Builder id(CommandId id) {
    return Wire.CommandId.newBuilder()
        .setOrigin(id.origin().value())
        .setBoot(id.boot())
        .setSequence(id.sequence());
  }

  private static Wire.Ballot.Builder ballot(Ballot ballot) {
    return Wire.Ballot.newBuilder().setCounter(ballot.counter()).setNode(ballot.node().value());
  }

  private static Wire.LogPosition.Builder position(LogPosition position) {
    return Wire.LogPosition.newBuilder()
        .setCounter(position.ballot().counter())
        .setNode(position.ballot().node().value())
        .setSlot(position.slot());
  }

  /** For text that may have been cut within a character: protobuf would log that, and block. */
  private static ByteString text(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private static long flag(boolean value) {
    return value ? 1 : 0;
  }
}
