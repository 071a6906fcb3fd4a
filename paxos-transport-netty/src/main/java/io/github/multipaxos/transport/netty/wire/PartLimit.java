package io.github.multipaxos.transport.netty.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.io.IOException;
import java.util.Map;

/**
 * Limits the <i>parts</i> of one frame: the elements of its repeated fields, and the commands of
 * its flat lists. An empty part takes two bytes on the wire and about a hundred in memory, and
 * protobuf's parser has no limit of its own. Other fields need none, because the parser keeps one
 * value of each, however often it occurs.
 */
final class PartLimit {

  private static final int MIN_PART_BYTES = 2; // a tag and a length

  private static final Field ELEMENT = new Field(true, 0, Map.of());
  private static final Field VARINTS = new Field(true, 1, Map.of());
  private static final Field FIXED64S = new Field(true, Long.BYTES, Map.of());

  private static final Field DECREE =
      with(Wire.Decree.BATCH_FIELD_NUMBER, with(Wire.CommandBatch.COMMANDS_FIELD_NUMBER, ELEMENT));

  private static final Field VOTE = with(Wire.Vote.DECREE_FIELD_NUMBER, DECREE);

  private static final Field HELLO =
      with(
          Map.of(
              Wire.Hello.MEMBERS_FIELD_NUMBER, VARINTS,
              Wire.Hello.EARLIER_BOOT_IDS_FIELD_NUMBER, FIXED64S,
              Wire.Hello.VOTERS_FIELD_NUMBER, VARINTS,
              Wire.Hello.VOTER_INCARNATIONS_FIELD_NUMBER, FIXED64S));

  /**
   * The paths to all repeated fields; {@code PartLimitTest} fails if one is missing. Protobuf's
   * descriptors know them too, but loading those would delay every start or stall the event loop.
   */
  private static final Field FRAME =
      with(
          Map.of(
              Wire.Frame.HELLO_FIELD_NUMBER,
              HELLO,
              Wire.Frame.PROMISE_FIELD_NUMBER,
              with(Wire.Promise.VOTES_FIELD_NUMBER, VOTE.repeated()),
              Wire.Frame.ACCEPT_FIELD_NUMBER,
              with(Wire.Accept.DECREE_FIELD_NUMBER, DECREE),
              Wire.Frame.FORWARD_FIELD_NUMBER,
              with(Wire.Forward.COMMANDS_FIELD_NUMBER, ELEMENT),
              Wire.Frame.REFUSED_FIELD_NUMBER,
              with(Wire.Refused.IDS_FIELD_NUMBER, ELEMENT),
              Wire.Frame.DECREES_FIELD_NUMBER,
              with(Wire.Decrees.DECREES_FIELD_NUMBER, DECREE.repeated()),
              Wire.Frame.REACHABILITY_FIELD_NUMBER,
              with(Wire.Reachability.MEMBERS_FIELD_NUMBER, ELEMENT),
              Wire.Frame.INTRODUCTION_FIELD_NUMBER,
              with(Wire.Introduction.BOOT_IDS_FIELD_NUMBER, ELEMENT)));

  /**
   * A field that is repeated, or contains one that is.
   *
   * @param isPart whether each occurrence counts
   * @param numberBytes the smallest size of a number, if the field is a list of numbers; else 0
   * @param fields the fields of this kind within it, by their numbers
   */
  private record Field(boolean isPart, int numberBytes, Map<Integer, Field> fields) {
    Field repeated() {
      return new Field(true, numberBytes, fields);
    }
  }

  private final int maxParts;
  private int parts;

  PartLimit(int maxParts) {
    this.maxParts = maxParts;
  }

  private static Field with(int number, Field field) {
    return with(Map.of(number, field));
  }

  private static Field with(Map<Integer, Field> fields) {
    return new Field(false, 0, fields);
  }

  /**
   * Counts the elements of the repeated fields in a body, without creating them. A body that is too
   * short to exceed the limit is not read.
   */
  void countIn(byte[] body) throws IOException {
    if (body.length / MIN_PART_BYTES > maxParts) {
      countIn(CodedInputStream.newInstance(body), FRAME);
    }
  }

  private void countIn(CodedInputStream in, Field message) throws IOException {
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      Field field = message.fields().get(WireFormat.getTagFieldNumber(tag));
      if (field != null && field.isPart()) {
        count(1);
      }
      if (field == null || WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        in.skipField(tag);
      } else if (field.numberBytes() > 0) {
        int length = in.readRawVarint32();
        in.skipRawBytes(length);
        count(length / field.numberBytes());
      } else {
        int outer = in.pushLimit(in.readRawVarint32());
        countIn(in, field);
        in.popLimit(outer);
      }
    }
  }

  void count(int more) throws MalformedFrameException {
    if (more > maxParts - parts) {
      throw new MalformedFrameException(
          "a frame with more than " + maxParts + " parts, the limit for this maxFrameBytes");
    }
    parts += more;
  }
}
