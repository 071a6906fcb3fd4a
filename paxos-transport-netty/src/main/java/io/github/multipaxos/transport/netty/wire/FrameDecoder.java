package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.VoterDirectories;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decodes frame bodies. For any input, the decoder either returns a frame or throws a {@link
 * MalformedFrameException}. The fields must be in the order of the schema, which is the one in
 * which {@link EncodedFrame} writes them.
 */
public final class FrameDecoder {

  private static final int MAX_DETAIL_CHARS = 1024;
  private static final int MAX_CLUSTER_CHARS = 64;

  private final int maxSubmessages;

  /**
   * Creates a decoder for bodies of up to {@code maxBodyBytes}. The number of submessages
   * (commands, decrees, votes and so on) in a body is limited to {@code max(64, maxBodyBytes /
   * 16)}. This bounds memory use: an empty submessage takes two bytes on the wire but about fifty
   * bytes in memory.
   */
  public FrameDecoder(int maxBodyBytes) {
    this.maxSubmessages = Math.max(64, maxBodyBytes / 16);
  }

  /**
   * Decodes one frame body. The decoded command payloads are views of {@code body}, so the caller
   * must not modify the array afterwards.
   *
   * @throws MalformedFrameException if the bytes are not a valid frame in a wire protocol version
   *     that this release supports
   */
  public Frame decode(byte[] body) throws MalformedFrameException {
    try {
      ValueReader in = new ValueReader(body, maxSubmessages);
      Frame frame = frame(in);
      in.requireEnd();
      return frame;
    } catch (IllegalArgumentException e) {
      throw new MalformedFrameException("an invalid value: " + e.getMessage(), e);
    }
  }

  private static Frame frame(ValueReader in) throws MalformedFrameException {
    long group = in.number(Wire.Frame.GROUP_FIELD_NUMBER);
    if (group != 0) {
      throw new MalformedFrameException(
          "a frame of group " + Long.toUnsignedString(group) + ", but only group 0 exists");
    }
    int kind = in.submessageField();
    if (kind == Wire.Frame.RELAY_FIELD_NUMBER) {
      return new Frame.MessageFrame(RoutingDecoder.relayed(in));
    }
    int outer = in.enter();
    switch (kind) {
      case Wire.Frame.HELLO_FIELD_NUMBER:
        Hello hello = hello(in);
        in.leaveRest(outer);
        return hello;
      case Wire.Frame.REFUSAL_FIELD_NUMBER:
        Refusal refusal = refusal(in);
        in.leaveRest(outer);
        return refusal;
      case Wire.Frame.ALIVE_FIELD_NUMBER:
        Frame alive = new Frame.Alive(in.position(Wire.Alive.REACHED_FIELD_NUMBER));
        in.leave(outer);
        return alive;
      default:
        Message message = MessageDecoder.decode(kind, in);
        in.leave(outer);
        return new Frame.MessageFrame(message);
    }
  }

  private static Hello hello(ValueReader in) throws MalformedFrameException {
    if (in.fixed64(Wire.Hello.MAGIC_FIELD_NUMBER) != Hello.MAGIC) {
      throw new MalformedFrameException("a hello of another protocol");
    }
    return new Hello(
        (int) in.number(Wire.Hello.VERSION_FIELD_NUMBER),
        (int) in.number(Wire.Hello.OLDEST_VERSION_FIELD_NUMBER),
        text(in, Wire.Hello.CLUSTER_FIELD_NUMBER, MAX_CLUSTER_CHARS),
        (int) in.number(Wire.Hello.FROM_FIELD_NUMBER),
        (int) in.number(Wire.Hello.TO_FIELD_NUMBER),
        in.fixed64(Wire.Hello.INCARNATION_FIELD_NUMBER),
        in.number(Wire.Hello.BOOT_FIELD_NUMBER),
        in.fixed64(Wire.Hello.BOOT_ID_FIELD_NUMBER),
        (int) in.number(Wire.Hello.MAX_FRAME_BYTES_FIELD_NUMBER),
        ints(in.numbers(Wire.Hello.MEMBERS_FIELD_NUMBER)),
        Arrays.stream(in.fixed64s(Wire.Hello.EARLIER_BOOT_IDS_FIELD_NUMBER)).boxed().toList(),
        in.fixed64(Wire.Hello.KNOWN_INCARNATION_FIELD_NUMBER),
        in.position(Wire.Hello.OPENED_FIELD_NUMBER),
        text(in, Wire.Hello.ADDRESS_FIELD_NUMBER, ConfiguredMember.MAX_ADDRESS),
        in.versions(Wire.Hello.LEVEL_FIELD_NUMBER, Wire.Hello.COMMAND_VERSION_FIELD_NUMBER),
        directories(in),
        in.fixed64(Wire.Hello.CLUSTER_ID_FIELD_NUMBER));
  }

  private static VoterDirectories directories(ValueReader in) throws MalformedFrameException {
    List<Integer> voters = ints(in.numbers(Wire.Hello.VOTERS_FIELD_NUMBER));
    long[] incarnations = in.fixed64s(Wire.Hello.VOTER_INCARNATIONS_FIELD_NUMBER);
    if (voters.size() != incarnations.length) {
      throw new MalformedFrameException(
          "a hello with different numbers of voters and incarnations");
    }
    SortedMap<NodeId, Long> byVoter = new TreeMap<>();
    for (int i = 0; i < incarnations.length; i++) {
      byVoter.put(NodeId.of(voters.get(i)), incarnations[i]);
    }
    return new VoterDirectories(byVoter);
  }

  private static List<Integer> ints(long[] numbers) {
    return Arrays.stream(numbers).mapToObj(number -> (int) number).toList();
  }

  private static Refusal refusal(ValueReader in) throws MalformedFrameException {
    long number = in.number(Wire.Refusal.REASON_FIELD_NUMBER);
    return new Refusal(
        Refusal.Reason.of(number), text(in, Wire.Refusal.DETAIL_FIELD_NUMBER, MAX_DETAIL_CHARS));
  }

  /**
   * Reads a string and sanitizes it for logging: replaces control characters and limits the length.
   */
  private static String text(ValueReader in, int field, int maxChars)
      throws MalformedFrameException {
    String text = in.text(field);
    String cut = text.length() <= maxChars ? text : text.substring(0, maxChars) + "…";
    return cut.replaceAll("\\p{Cntrl}", "?");
  }
}
