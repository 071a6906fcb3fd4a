package io.github.multipaxos.transport.netty.wire;

import static com.google.protobuf.CodedOutputStream.computeUInt32SizeNoTag;
import static com.google.protobuf.CodedOutputStream.computeUInt64SizeNoTag;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.transport.netty.proto.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The frames that each slot needs: {@code Accept} with a flat batch, {@code Accepted} and {@code
 * Chosen}. They bypass the generated classes, which are slow in a new JVM and costly to compile.
 * This writes the bytes that those classes write, and reads only that form; any other is theirs.
 */
final class CommonFrames {

  // The three messages begin with the same two fields.
  private static final int BALLOT = Wire.Accept.BALLOT_FIELD_NUMBER;
  private static final int SLOT = Wire.Accept.SLOT_FIELD_NUMBER;

  /** Larger ones are rare, and their sizes could overflow. */
  private static final int MAX_BATCH_BYTES = 1 << 30;

  private CommonFrames() {}

  /** The body of a frame, in three parts, so that the commands are copied only once. */
  record Body(Bytes fields, Bytes commands, Bytes rest) {

    int bytes() {
      return fields.size() + commands.size() + rest.size();
    }

    void writeTo(ByteBuffer target) {
      fields.copyTo(target);
      commands.copyTo(target);
      rest.copyTo(target);
    }
  }

  /** Returns null for any other message. */
  static @Nullable Body encode(Message message) {
    try {
      if (message instanceof Message.Accepted m) {
        return encode(Wire.Frame.ACCEPTED_FIELD_NUMBER, m.ballot(), m.slot());
      } else if (message instanceof Message.Chosen m) {
        return encode(Wire.Frame.CHOSEN_FIELD_NUMBER, m.ballot(), m.through());
      } else if (message instanceof Message.Accept m
          && m.decree() instanceof Decree.CommandBatch batch
          && batch.commandList().staysFlat()
          && batch.commandList().encoded().size() <= MAX_BATCH_BYTES) {
        return encode(m, batch);
      }
      return null;
    } catch (IOException e) {
      throw new UncheckedIOException(e); // the arrays are large enough
    }
  }

  private static Body encode(int kind, Ballot ballot, long slot) throws IOException {
    byte[] fields = new byte[40];
    CodedOutputStream out = CodedOutputStream.newInstance(fields);
    begin(out, kind, ballot, slot, 0);
    return new Body(Bytes.wrap(fields, 0, out.getTotalBytesWritten()), Bytes.EMPTY, Bytes.EMPTY);
  }

  private static Body encode(Message.Accept m, Decree.CommandBatch batch) throws IOException {
    Bytes commands = batch.commandList().encoded();
    int batchBytes =
        number(batch.clockMillis()) + number(batch.elapsedMillis()) + nested(commands.size());
    int decreeBytes = nested(batchBytes);
    byte[] fields = new byte[96];
    CodedOutputStream out = CodedOutputStream.newInstance(fields);
    int more = nested(decreeBytes) + number(m.chosenThrough());
    begin(out, Wire.Frame.ACCEPT_FIELD_NUMBER, m.ballot(), m.slot(), more);
    nested(out, Wire.Accept.DECREE_FIELD_NUMBER, decreeBytes);
    nested(out, Wire.Decree.BATCH_FIELD_NUMBER, batchBytes);
    number(out, Wire.CommandBatch.CLOCK_MILLIS_FIELD_NUMBER, batch.clockMillis());
    number(out, Wire.CommandBatch.ELAPSED_MILLIS_FIELD_NUMBER, batch.elapsedMillis());
    nested(out, Wire.CommandBatch.FLAT_COMMANDS_FIELD_NUMBER, commands.size());
    int at = out.getTotalBytesWritten();
    number(out, Wire.Accept.CHOSEN_THROUGH_FIELD_NUMBER, m.chosenThrough());
    Bytes rest = Bytes.wrap(fields, at, out.getTotalBytesWritten() - at);
    return new Body(Bytes.wrap(fields, 0, at), commands, rest);
  }

  private static void begin(CodedOutputStream out, int kind, Ballot ballot, long slot, int more)
      throws IOException {
    int ballotBytes = number(ballot.counter()) + number(ballot.node().value());
    nested(out, kind, nested(ballotBytes) + number(slot) + more);
    nested(out, BALLOT, ballotBytes);
    number(out, Wire.Ballot.COUNTER_FIELD_NUMBER, ballot.counter());
    number(out, Wire.Ballot.NODE_FIELD_NUMBER, ballot.node().value());
    number(out, SLOT, slot);
  }

  /** Returns the size of a field whose tag has one byte. Protobuf omits a zero. */
  private static int number(long value) {
    return value == 0 ? 0 : 1 + computeUInt64SizeNoTag(value);
  }

  private static void number(CodedOutputStream out, int field, long value) throws IOException {
    if (value != 0) {
      out.writeUInt64(field, value);
    }
  }

  private static int nested(int bytes) {
    return 1 + computeUInt32SizeNoTag(bytes) + bytes;
  }

  private static void nested(CodedOutputStream out, int field, int bytes) throws IOException {
    out.writeTag(field, WIRETYPE_LENGTH_DELIMITED);
    out.writeUInt32NoTag(bytes);
  }

  /** Returns null for any other frame, and for one that is not valid. */
  static @Nullable Message decode(byte[] body) {
    try {
      return new Reader(body).message();
    } catch (IOException | IllegalArgumentException e) {
      return null; // the general decoder says what is wrong
    }
  }

  /** Reads fields in the order of their numbers, one tag ahead. */
  private static final class Reader {
    private final byte[] body;
    private final CodedInputStream in;
    private int tag;
    private boolean isOther;

    Reader(byte[] body) throws IOException {
      this.body = body;
      this.in = CodedInputStream.newInstance(body);
      this.tag = in.readTag();
    }

    @Nullable Message message() throws IOException {
      int kind = tag >>> 3;
      if (kind != Wire.Frame.ACCEPT_FIELD_NUMBER
          && kind != Wire.Frame.ACCEPTED_FIELD_NUMBER
          && kind != Wire.Frame.CHOSEN_FIELD_NUMBER) {
        return null;
      }
      int frame = enter(kind);
      int message = enter(BALLOT);
      long counter = number(Wire.Ballot.COUNTER_FIELD_NUMBER);
      long node = number(Wire.Ballot.NODE_FIELD_NUMBER);
      leave(message);
      long slot = number(SLOT);
      Decree decree = kind == Wire.Frame.ACCEPT_FIELD_NUMBER ? batch() : null;
      long chosen = decree == null ? 0 : number(Wire.Accept.CHOSEN_THROUGH_FIELD_NUMBER);
      leave(frame);
      if (isOther || tag != 0 || (counter | node | slot | chosen) < 0 || node > Integer.MAX_VALUE) {
        return null;
      }
      Ballot ballot = new Ballot(counter, NodeId.of((int) node));
      if (decree != null) {
        return new Message.Accept(ballot, slot, decree, chosen);
      }
      return kind == Wire.Frame.CHOSEN_FIELD_NUMBER
          ? new Message.Chosen(ballot, slot)
          : new Message.Accepted(ballot, slot);
    }

    private @Nullable Decree batch() throws IOException {
      int accept = enter(Wire.Accept.DECREE_FIELD_NUMBER);
      int decree = enter(Wire.Decree.BATCH_FIELD_NUMBER);
      long clockMillis = number(Wire.CommandBatch.CLOCK_MILLIS_FIELD_NUMBER);
      long elapsedMillis = number(Wire.CommandBatch.ELAPSED_MILLIS_FIELD_NUMBER);
      if (!expect(Wire.CommandBatch.FLAT_COMMANDS_FIELD_NUMBER)) {
        return null;
      }
      int size = in.readRawVarint32();
      int start = in.getTotalBytesRead();
      in.skipRawBytes(size);
      tag = in.readTag();
      leave(decree);
      leave(accept);
      CommandList commands = CommandList.decode(Bytes.wrap(body, start, size), true);
      isOther |= commands.isEmpty();
      return isOther ? null : new Decree.CommandBatch(clockMillis, elapsedMillis, commands);
    }

    private boolean expect(int field) {
      isOther |= tag != (field << 3 | WIRETYPE_LENGTH_DELIMITED);
      return !isOther;
    }

    /** Returns the limit of the enclosing message. */
    private int enter(int field) throws IOException {
      if (!expect(field)) {
        return 0;
      }
      int outer = in.pushLimit(in.readRawVarint32());
      tag = in.readTag();
      return outer;
    }

    private void leave(int outer) throws IOException {
      isOther |= tag != 0 || in.getBytesUntilLimit() != 0;
      if (!isOther) {
        in.popLimit(outer);
        tag = in.readTag();
      }
    }

    private long number(int field) throws IOException {
      if (isOther || tag != (field << 3 | WIRETYPE_VARINT)) {
        return 0;
      }
      long value = in.readRawVarint64();
      tag = in.readTag();
      return value;
    }
  }
}
