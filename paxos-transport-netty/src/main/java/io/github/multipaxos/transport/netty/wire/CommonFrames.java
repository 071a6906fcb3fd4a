package io.github.multipaxos.transport.netty.wire;

import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The frames that each slot needs: {@code Accept} with a flat batch, {@code Accepted} and {@code
 * Chosen}. They bypass the generated classes, which are slow in a new JVM and costly to compile.
 * This writes the bytes that those classes write, and reads only that form; any other is theirs.
 */
final class CommonFrames {

  // A frame is a sequence of tags, each with a number: a value, or the length of what is nested.
  // These are the positions in that sequence. Accepted and Chosen end after the slot.
  private static final int MESSAGE = 0;
  private static final int BALLOT = 1;
  private static final int COUNTER = 2;
  private static final int NODE = 3;
  private static final int SLOT = 4;
  private static final int DECREE = 5;
  private static final int BATCH = 6;
  private static final int CLOCK = 7;
  private static final int ELAPSED = 8;
  private static final int COMMANDS = 9;
  private static final int CHOSEN_THROUGH = 10;

  private static final int[] ACCEPT = {
    nested(Wire.Frame.ACCEPT_FIELD_NUMBER),
    nested(Wire.Accept.BALLOT_FIELD_NUMBER),
    plain(Wire.Ballot.COUNTER_FIELD_NUMBER),
    plain(Wire.Ballot.NODE_FIELD_NUMBER),
    plain(Wire.Accept.SLOT_FIELD_NUMBER),
    nested(Wire.Accept.DECREE_FIELD_NUMBER),
    nested(Wire.Decree.BATCH_FIELD_NUMBER),
    plain(Wire.CommandBatch.CLOCK_MILLIS_FIELD_NUMBER),
    plain(Wire.CommandBatch.ELAPSED_MILLIS_FIELD_NUMBER),
    nested(Wire.CommandBatch.FLAT_COMMANDS_FIELD_NUMBER),
    plain(Wire.Accept.CHOSEN_THROUGH_FIELD_NUMBER)
  };
  private static final int[] ACCEPTED = ballotAndSlot(Wire.Frame.ACCEPTED_FIELD_NUMBER);
  private static final int[] CHOSEN = ballotAndSlot(Wire.Frame.CHOSEN_FIELD_NUMBER);

  /** A tag has up to two bytes, and a number up to ten. */
  private static final int MAX_FIELD_BYTES = 12;

  /** Larger ones are rare, and their sizes could overflow. */
  private static final int MAX_BATCH_BYTES = 1 << 30;

  private CommonFrames() {}

  private static int nested(int field) {
    return field << 3 | WIRETYPE_LENGTH_DELIMITED;
  }

  private static int plain(int field) {
    return field << 3 | WIRETYPE_VARINT;
  }

  private static boolean isNested(int tag) {
    return WireFormat.getTagWireType(tag) == WIRETYPE_LENGTH_DELIMITED;
  }

  private static int[] ballotAndSlot(int field) {
    int[] tags = Arrays.copyOf(ACCEPT, SLOT + 1);
    tags[MESSAGE] = nested(field);
    return tags;
  }

  /**
   * Returns the body of the frame in parts, so that the commands are copied only once. Returns null
   * for any other message.
   */
  static Bytes @Nullable [] encode(Message message) {
    long[] numbers = new long[ACCEPT.length];
    int[] tags;
    Ballot ballot;
    Bytes commands = Bytes.EMPTY;
    if (message instanceof Message.Accepted m) {
      tags = ACCEPTED;
      ballot = m.ballot();
      numbers[SLOT] = m.slot();
    } else if (message instanceof Message.Chosen m) {
      tags = CHOSEN;
      ballot = m.ballot();
      numbers[SLOT] = m.through();
    } else if (message instanceof Message.Accept m
        && m.decree() instanceof Decree.CommandBatch batch
        && batch.commandList().encoded().size() <= MAX_BATCH_BYTES) {
      tags = ACCEPT;
      ballot = m.ballot();
      commands = batch.commandList().encoded();
      numbers[SLOT] = m.slot();
      numbers[CLOCK] = batch.clockMillis();
      numbers[ELAPSED] = batch.elapsedMillis();
      numbers[COMMANDS] = commands.size();
      numbers[CHOSEN_THROUGH] = m.chosenThrough();
    } else {
      return null;
    }
    numbers[COUNTER] = ballot.counter();
    numbers[NODE] = ballot.node().value();
    setLengths(tags, numbers);
    return write(tags, numbers, commands);
  }

  /** Sets the lengths of the nested messages, and returns that of the frame. */
  private static long setLengths(int[] tags, long[] numbers) {
    long following = 0; // the bytes of the fields after the current one
    long afterBallot = 0;
    long afterDecree = 0;
    for (int i = tags.length - 1; i >= MESSAGE; i--) {
      switch (i) {
        case COMMANDS -> {
          afterDecree = following;
          following += numbers[i];
        }
        case BATCH, DECREE -> numbers[i] = following - afterDecree;
        case NODE -> afterBallot = following;
        case BALLOT -> numbers[i] = following - afterBallot;
        case MESSAGE -> numbers[i] = following;
        default -> {}
      }
      following += bytesOf(tags[i], numbers[i]);
    }
    return following;
  }

  private static int bytesOf(int tag, long number) {
    return isWritten(tag, number)
        ? CodedOutputStream.computeUInt32SizeNoTag(tag)
            + CodedOutputStream.computeUInt64SizeNoTag(number)
        : 0;
  }

  /** Protobuf omits a zero, but not an empty message. */
  private static boolean isWritten(int tag, long number) {
    return number != 0 || isNested(tag);
  }

  private static Bytes[] write(int[] tags, long[] numbers, Bytes commands) {
    byte[] fields = new byte[tags.length * MAX_FIELD_BYTES];
    CodedOutputStream out = CodedOutputStream.newInstance(fields);
    int split = 0;
    try {
      for (int i = 0; i < tags.length; i++) {
        if (isWritten(tags[i], numbers[i])) {
          out.writeUInt32NoTag(tags[i]);
          out.writeUInt64NoTag(numbers[i]);
        }
        split = i == COMMANDS ? out.getTotalBytesWritten() : split;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e); // the array is large enough
    }
    Bytes rest = Bytes.wrap(fields, split, out.getTotalBytesWritten() - split);
    return split == 0
        ? new Bytes[] {rest}
        : new Bytes[] {Bytes.wrap(fields, 0, split), commands, rest};
  }

  /** Returns null for any other frame, and for one that is not valid. */
  static @Nullable Message decode(byte[] body) {
    CodedInputStream in = CodedInputStream.newInstance(body);
    long[] numbers = new long[ACCEPT.length];
    try {
      int tag = in.readTag();
      int[] tags = tag == ACCEPT[MESSAGE] ? ACCEPT : tag == CHOSEN[MESSAGE] ? CHOSEN : ACCEPTED;
      return read(in, tag, tags, numbers) && isCanonical(tags, numbers, body.length)
          ? message(body, tag, numbers)
          : null;
    } catch (IOException | IllegalArgumentException e) {
      return null; // the general decoder says what is wrong
    }
  }

  /** Returns whether the frame has only these tags, in this order. */
  private static boolean read(CodedInputStream in, int firstTag, int[] tags, long[] numbers)
      throws IOException {
    int tag = firstTag;
    for (int i = 0; i < tags.length; i++) {
      // The slot, which follows the ballot, has the same tag as the node.
      boolean hasEnded = i == NODE && numbers[BALLOT] == bytesOf(tags[COUNTER], numbers[COUNTER]);
      if (tag == tags[i] && !hasEnded) {
        numbers[i] = in.readRawVarint64();
        boolean isSigned = i == CLOCK || i == ELAPSED;
        if ((numbers[i] < 0 && !isSigned) || (i == COMMANDS && numbers[i] > MAX_BATCH_BYTES)) {
          return false;
        } else if (i == COMMANDS) {
          in.skipRawBytes((int) numbers[i]);
        }
        tag = in.readTag();
      } else if (isNested(tags[i])) {
        return false;
      }
    }
    return tag == 0;
  }

  /** Returns whether {@link #encode} makes a frame of this size and these lengths of the values. */
  private static boolean isCanonical(int[] tags, long[] numbers, int bytes) {
    long[] expected = Arrays.copyOf(numbers, numbers.length); // a new JVM is slow to clone
    return setLengths(tags, expected) == bytes
        && Arrays.equals(numbers, expected)
        && numbers[NODE] <= Integer.MAX_VALUE;
  }

  private static @Nullable Message message(byte[] body, int tag, long[] numbers) {
    Ballot ballot = new Ballot(numbers[COUNTER], NodeId.of((int) numbers[NODE]));
    if (tag == ACCEPTED[MESSAGE]) {
      return new Message.Accepted(ballot, numbers[SLOT]);
    } else if (tag == CHOSEN[MESSAGE]) {
      return new Message.Chosen(ballot, numbers[SLOT]);
    }
    long chosen = numbers[CHOSEN_THROUGH];
    int end = body.length - bytesOf(ACCEPT[CHOSEN_THROUGH], chosen);
    int size = (int) numbers[COMMANDS];
    CommandList commands = CommandList.decode(Bytes.wrap(body, end - size, size));
    if (commands.isEmpty()) {
      return null;
    }
    Decree batch = new Decree.CommandBatch(numbers[CLOCK], numbers[ELAPSED], commands);
    return new Message.Accept(ballot, numbers[SLOT], batch, chosen);
  }
}
