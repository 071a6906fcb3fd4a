package io.github.multipaxos.examples.kv.store;

import io.github.multipaxos.Codec;
import java.nio.ByteBuffer;

/**
 * Encodes commands: one byte for the format version, one byte for the {@link Opcode}, then the
 * fields of the command.
 *
 * <p>Decoding invalid input throws an {@link IllegalArgumentException} that describes the error,
 * and no other exception.
 */
public final class KvCodec implements Codec<KvCommand> {

  private static final byte VERSION = 1;

  @Override
  public byte[] encode(KvCommand command) {
    BinaryWriter out = new BinaryWriter();
    out.writeByte(VERSION);
    writeCommand(command, out);
    return out.toByteArray();
  }

  @Override
  public KvCommand decode(ByteBuffer bytes) {
    byte version = BinaryReader.readByte(bytes);
    if (version != VERSION) {
      throw new IllegalArgumentException(
          "unknown command format " + version + ", this release reads format " + VERSION);
    }
    KvCommand command = readCommand(bytes);
    if (bytes.hasRemaining()) {
      throw new IllegalArgumentException(
          "the command is followed by " + bytes.remaining() + " unexpected bytes");
    }
    return command;
  }

  /** Shows only the operations, because keys and values may be secrets. */
  @Override
  public String describe(KvCommand command) {
    if (command instanceof Transaction transaction) {
      return command.opcode() + " of " + describe(transaction.batch());
    }
    return command instanceof Batch batch
        ? batch.commands().stream().map(this::describe).toList().toString()
        : command.opcode().toString();
  }

  static void writeCommand(KvCommand command, BinaryWriter out) {
    out.writeByte(command.opcode().number());
    command.write(out);
  }

  static KvCommand readCommand(ByteBuffer in) {
    return Opcode.of(BinaryReader.readByte(in)).reader().read(in);
  }
}
