package io.github.multipaxos.system.formats;

import static io.github.multipaxos.system.formats.Values.BALLOT;
import static io.github.multipaxos.system.formats.Values.BATCH;
import static io.github.multipaxos.system.formats.Values.BOOTS;
import static io.github.multipaxos.system.formats.Values.CLUSTER;
import static io.github.multipaxos.system.formats.Values.COMMANDS;
import static io.github.multipaxos.system.formats.Values.INCARNATION;
import static io.github.multipaxos.system.formats.Values.LOWER_BALLOT;
import static io.github.multipaxos.system.formats.Values.PLAIN;
import static io.github.multipaxos.system.formats.Values.POSITION;
import static io.github.multipaxos.system.formats.Values.REQUEST;
import static io.github.multipaxos.system.formats.Values.TIME_MILLIS;
import static io.github.multipaxos.system.formats.Values.UPGRADED;
import static io.github.multipaxos.system.formats.Values.WITH_SETTINGS;
import static io.github.multipaxos.system.formats.Values.pattern;
import static io.github.multipaxos.system.formats.Values.stopSign;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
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
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.Member;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.PrefixHash;
import io.github.multipaxos.model.SnapshotId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.model.Vote;
import io.github.multipaxos.node.identity.RefusalReason;
import io.github.multipaxos.node.identity.VoterDirectories;
import io.github.multipaxos.node.peers.Extension;
import io.github.multipaxos.transport.netty.mesh.MeshTransport;
import io.github.multipaxos.transport.netty.wire.EncodedFrame;
import io.github.multipaxos.transport.netty.wire.Frame;
import io.github.multipaxos.transport.netty.wire.FrameDecoder;
import io.github.multipaxos.transport.netty.wire.FrameReader;
import io.github.multipaxos.transport.netty.wire.Hello;
import io.github.multipaxos.transport.netty.wire.MalformedFrameException;
import io.github.multipaxos.transport.netty.wire.ProtocolVersion;
import io.github.multipaxos.transport.netty.wire.Refusal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** The frames of the wire protocol. */
final class WireFormats {

  private static final Path SCHEMA =
      Path.of("../../paxos-transport-netty/src/main/proto/multipaxos/wire.proto");

  private static final int MAX_FRAME_BYTES = 16 << 20;

  private static final Codec<Frame> FRAMES =
      Codec.of(frame -> EncodedFrame.of(frame).toArray(), WireFormats::read);

  private WireFormats() {}

  static List<Format> all() {
    List<Format> all = new ArrayList<>();
    all.add(frames(ProtocolVersion.NEWEST).covering(Frame.class));
    // A new field that the examples leave at zero is not written, so only the schema shows it.
    all.add(
        new Format("wire-schema", ProtocolVersion.NEWEST).computed("fields", WireFormats::schema));
    all.add(prefaces());
    all.add(inquiries());
    return all;
  }

  private static Format prefaces() {
    Class<?> type = Format.beside(MeshTransport.class, "Preface");
    int version = Format.number(type, "VERSION");
    Format format = new Format("preface", version);
    for (String kind :
        List.of("CALL", "ACCEPTED", "UNKNOWN_GROUP", "OTHER_CASE", "UNKNOWN_VERSION")) {
      int revision = kind.equals("CALL") ? 0 : -46;
      Callable<Object> preface =
          () ->
              accessible(type.getDeclaredConstructors()[0])
                  .newInstance(version, Format.number(type, kind), revision, "Orders-7");
      format.example(
          kind,
          () -> bytesOf(preface.call()),
          bytes ->
              assertThat(
                      accessible(type.getDeclaredMethod("read", ByteBuf.class))
                          .invoke(null, Unpooled.wrappedBuffer(bytes)))
                  .isEqualTo(preface.call()));
    }
    return format;
  }

  private static Format inquiries() {
    Class<?> preface = Format.beside(MeshTransport.class, "Preface");
    Class<?> inquiry = Format.beside(MeshTransport.class, "Inquiry");
    Format format = new Format("inquiry", Format.number(preface, "INQUIRY_VERSION"));
    for (String kind : List.of("INQUIRY", "ACCEPTED", "UNKNOWN_GROUP")) {
      for (boolean isEncrypted : List.of(true, false)) {
        format.computed(
            kind + (isEncrypted ? "-tls" : "-plain"),
            () ->
                bytesOf(
                    accessible(preface.getDeclaredMethod("inquiry", int.class, boolean.class))
                        .invoke(null, Format.number(preface, kind), isEncrypted)));
      }
    }
    Member to = new Member(NodeId.of(200), "kv-199.kv.shop.svc", 7001);
    Callable<Object> first =
        () ->
            accessible(inquiry.getDeclaredConstructors()[0]).newInstance(CLUSTER, 3, to, true, 300);
    addFrame(format, "Inquiry", inquiry, first);
    Class<?> verdict = Format.beside(MeshTransport.class, "Inquiry$Verdict");
    for (Object each : verdict.getEnumConstants()) {
      addFrame(format, "Verdict-" + each, verdict, () -> each);
    }
    return format;
  }

  private static void addFrame(Format format, String name, Class<?> type, Callable<Object> value) {
    Class<?> inquiry = Format.beside(MeshTransport.class, "Inquiry");
    format.example(
        name,
        () ->
            ByteBufUtil.getBytes(
                (ByteBuf)
                    accessible(inquiry.getDeclaredMethod("frame", byte[].class))
                        .invoke(null, (Object) bytesOf(value.call()))),
        bytes -> {
          Object body = new FrameReader(MAX_FRAME_BYTES).read(ByteBuffer.wrap(bytes));
          assertThat(accessible(type.getDeclaredMethod("read", byte[].class)).invoke(null, body))
              .isEqualTo(value.call());
        });
  }

  private static byte[] bytesOf(Object value) throws ReflectiveOperationException {
    return (byte[]) accessible(value.getClass().getDeclaredMethod("toArray")).invoke(value);
  }

  private static <T extends AccessibleObject> T accessible(T member) {
    member.setAccessible(true);
    return member;
  }

  private static Format frames(int version) {
    Format format = new Format("wire", version);
    format.value("Hello-" + version, FRAMES, hello(version));
    format.values(FRAMES, new Frame.Alive(POSITION, 0));
    format.value("Alive-with-id", FRAMES, new Frame.Alive(POSITION, -46));
    for (RefusalReason reason : RefusalReason.values()) {
      format.value("Refusal-" + reason.name(), FRAMES, new Refusal(reason, "node 2 says “no”"));
    }
    messages().forEach((name, it) -> format.value(name, FRAMES, new Frame.MessageFrame(it)));
    // These have commands one by one, as 6a99f207 sends its notes.
    return format
        .onlyRead("Accept", "Decrees", "Decrees-flat", "Forward", "Relayed")
        .onlyRead("Promise", "Promise-flat", "Promise-upgraded");
  }

  private static Hello hello(int version) {
    return new Hello(
        version,
        1,
        CLUSTER.name(),
        3,
        4,
        INCARNATION,
        BOOTS.boot(),
        BOOTS.bootId(),
        MAX_FRAME_BYTES,
        List.of(3, 4, 200),
        List.of(-41L, 42L),
        -43,
        POSITION,
        "host-c:7003",
        Versions.supported(version, 7),
        new VoterDirectories(new TreeMap<>(Map.of(NodeId.of(3), -44L, NodeId.of(200), 45L))),
        -46,
        "sessions/plain");
  }

  private static Map<String, Message> messages() {
    Map<String, Message> named = new TreeMap<>();
    Stream.concat(agreement(), others())
        .forEach(it -> named.put(it.getClass().getSimpleName(), it));
    for (Refused.Cause cause : Refused.Cause.values()) {
      named.put("Refused-" + cause.name(), new Refused(BALLOT, List.of(REQUEST), cause));
    }
    named.put("Prepare-unreleased", new Message.Prepare(BALLOT, 301));
    named.put("Heartbeat-zeros", new Message.Heartbeat(Ballot.NONE, 0, 0, 0));

    Decree upgrade = stopSign(UPGRADED);
    Message accept = new Message.Accept(BALLOT, 301, upgrade, 299);
    named.put("Accept-upgraded", accept);
    named.put("Promise-upgraded", promise(upgrade));
    named.put("Decrees-upgraded", new Decrees(301, List.of(upgrade), 310));
    named.put("MembershipRequest-upgraded", new MembershipRequest(BALLOT, UPGRADED));
    named.put("Relayed-upgraded", new Relayed(NodeId.of(3), -41, NodeId.of(4), 2, accept));

    // The second command continues the run of the first.
    CommandList run =
        CommandList.numbered(
            new CommandId(NodeId.of(4), 11, 500), List.of(pattern(3), pattern(130)));
    List<CommandRun> runs = new ArrayList<>(run.runs());
    runs.addAll(CommandList.copyOf(COMMANDS).runs());
    CommandList flat = CommandList.join(runs);
    Decree batch = new Decree.CommandBatch(TIME_MILLIS, 250, flat);
    named.put("Accept-flat", new Message.Accept(BALLOT, 301, batch, 299));
    named.put("Promise-flat", promise(batch));
    named.put("Promise-all-flat", promise(batch));
    named.put("Decrees-flat", new Decrees(301, List.of(BATCH, batch), 310));
    named.put("Forward-flat", new Forward(BALLOT, flat));
    named.put(
        "Relayed-flat", new Relayed(NodeId.of(3), -41, NodeId.of(4), 2, new Forward(BALLOT, flat)));

    named.put(
        "Extension", new Extension(NodeId.of(3), -41, 300, Bytes.wrap(pattern(50))).envelope());
    return named;
  }

  private static Stream<Message> agreement() {
    StateHash hash = new StateHash(256, 7, -42);
    return Stream.of(
        new Message.PreVoteRequest(BALLOT, 21),
        new Message.PreVoteResponse(BALLOT, 21, true, LOWER_BALLOT),
        new Message.Prepare(BALLOT, 301, LOWER_BALLOT),
        promise(stopSign(PLAIN)),
        new Message.Accept(BALLOT, 301, BATCH, 299),
        new Message.Accepted(BALLOT, 301),
        new Message.Nack(LOWER_BALLOT, BALLOT),
        new Message.Chosen(BALLOT, 301),
        new Message.Heartbeat(BALLOT, 22, 290, 299, hash),
        new Message.HeartbeatAck(BALLOT, 22, 299, 500, hash, TIME_MILLIS),
        new Message.TimeoutNow(BALLOT));
  }

  private static Message promise(Decree last) {
    Map<Long, Vote> votes =
        Map.of(302L, new Vote(LOWER_BALLOT, BATCH), 304L, new Vote(BALLOT, last));
    return new Message.Promise(BALLOT, 301, 310, 299, 100, 303, new TreeMap<>(votes), TIME_MILLIS);
  }

  private static Stream<Message> others() {
    List<Decree> decrees = List.of(BATCH, Decree.Noop.INSTANCE, stopSign(WITH_SETTINGS));
    return Stream.of(
        new Forward(BALLOT, COMMANDS),
        new ReadIndexRequest(9, 23, true),
        new ReadIndexResponse(9, 23, 301, true),
        new Fetch(301, 310),
        new Decrees(301, decrees, 310, 100, new PrefixHash(288, -43)),
        new SnapshotRequest(5_000, 1_024),
        new SnapshotPart(new SnapshotId(5_000, 9_000, -44), 1_024, Bytes.wrap(pattern(200))),
        new MembershipRequest(BALLOT, WITH_SETTINGS),
        new MembershipRefused(REQUEST, "node 7 isn’t a member"),
        new SupportedVersions(BALLOT, 22, new Versions(2, 7)),
        new Reachability(
            new TreeSet<>(Set.of(NodeId.of(1), NodeId.of(3))),
            new TreeMap<>(Map.of(NodeId.of(3), 1, NodeId.of(4), 2))),
        new Introduction(new Identity(CLUSTER, NodeId.of(3), INCARNATION, BOOTS, POSITION)),
        new Relayed(NodeId.of(3), -41, NodeId.of(4), 2, new Message.Accepted(BALLOT, 301)));
  }

  private static Frame read(ByteBuffer bytes) {
    try {
      byte[] body = new FrameReader(MAX_FRAME_BYTES).read(bytes);
      assertThat(body).as("the body of a complete frame").isNotNull();
      assertThat(bytes.remaining()).as("bytes after the frame").isZero();
      return new FrameDecoder(MAX_FRAME_BYTES).decode(body);
    } catch (MalformedFrameException e) {
      throw new AssertionError(e);
    }
  }

  /** Returns the schema without comments, options and names of fields, which are not sent. */
  private static byte[] schema() throws IOException {
    return Files.readString(SCHEMA)
        .replaceAll("//.*|(?s:/\\*.*?\\*/)", "")
        .replaceAll("(?m)^(syntax|package|option) .*", "")
        .replaceAll("\\w+\\s*=", "=")
        .replaceAll("\\s+", " ")
        .replaceAll("([;{}]) ", "$1\n")
        .strip()
        .getBytes(StandardCharsets.UTF_8);
  }
}
