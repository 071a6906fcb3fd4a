package io.github.multipaxos.encoding;

import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.CommandList;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.Decree.Noop;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.model.NodeId;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Encodes and decodes decrees for the log. Type codes 5 and above are reserved for new kinds of
 * decrees.
 */
final class DecreeCodec {

  private static final byte NOOP = 1;
  private static final byte COMMAND_BATCH = 2; // only read
  private static final byte STOP_SIGN = 3;
  private static final byte FLAT_BATCH = 4;

  private static final int BATCH_BYTES = 1 + 8 + 8 + 4;
  private static final int COMMAND_BYTES = 4 + 8 + 8 + 4; // without the payload

  private DecreeCodec() {}

  /** Returns whether the decree is written as a flat batch, which record format 3 added. */
  static boolean isFlat(Decree decree) {
    return decree instanceof CommandBatch;
  }

  static long bytes(Decree decree) {
    if (decree instanceof CommandBatch batch) {
      return (long) BATCH_BYTES + batch.commandList().encoded().size();
    } else if (decree instanceof StopSign sign) {
      return 1 + 4 + 4 + sign.next().toBytes().size();
    }
    return 1;
  }

  static void write(Decree decree, ByteBuffer to) {
    if (decree instanceof CommandBatch batch) {
      writeBatch(batch, to);
    } else if (decree instanceof Noop) {
      to.put(NOOP);
    } else if (decree instanceof StopSign sign) {
      Bytes next = sign.next().toBytes();
      to.put(STOP_SIGN).putInt(sign.successor().value()).putInt(next.size());
      next.copyTo(to);
    } else {
      throw new IllegalArgumentException("this release cannot encode the decree " + decree);
    }
  }

  private static void writeBatch(CommandBatch batch, ByteBuffer to) {
    Bytes commands = batch.commandList().encoded();
    to.put(FLAT_BATCH).putLong(batch.clockMillis()).putLong(batch.elapsedMillis());
    to.putInt(commands.size());
    commands.copyTo(to);
  }

  static Decree read(ByteBuffer from) throws MalformedRecordException {
    byte type = from.get();
    return switch (type) {
      case NOOP -> Noop.INSTANCE;
      case COMMAND_BATCH -> readBatch(from);
      case FLAT_BATCH ->
          new CommandBatch(
              from.getLong(), from.getLong(), CommandList.decode(readBytes(from, "batch")));
      case STOP_SIGN -> {
        NodeId successor = NodeId.of(from.getInt());
        yield new StopSign(ClusterConfiguration.of(readBytes(from, "configuration")), successor);
      }
      default -> throw new MalformedRecordException("decree of unknown type " + type);
    };
  }

  private static CommandBatch readBatch(ByteBuffer from) throws MalformedRecordException {
    long clockMillis = from.getLong();
    long elapsedMillis = from.getLong();
    int count = from.getInt();
    if (count < 1 || count > from.remaining() / COMMAND_BYTES) {
      throw new MalformedRecordException("batch of " + count + " commands");
    }
    Command[] commands = new Command[count];
    for (int i = 0; i < count; i++) {
      commands[i] = readCommand(from);
    }
    return new CommandBatch(clockMillis, elapsedMillis, List.of(commands));
  }

  private static Command readCommand(ByteBuffer from) throws MalformedRecordException {
    CommandId id = new CommandId(NodeId.of(from.getInt()), from.getLong(), from.getLong());
    return new Command(id, readBytes(from, "command"));
  }

  private static Bytes readBytes(ByteBuffer from, String what) throws MalformedRecordException {
    int size = from.getInt();
    if (size < 0 || size > from.remaining()) {
      throw new MalformedRecordException(what + " of " + size + " bytes");
    }
    byte[] bytes = new byte[size];
    from.get(bytes);
    return Bytes.wrap(bytes);
  }
}
