package io.github.multipaxos.testkit.simulation;

import io.github.multipaxos.Codec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A command with the number of its operation, by which the simulator recognises it in any log.
 *
 * @param <C> the command type
 * @param number the number of the operation within the run
 * @param command the command of the application
 */
record NumberedCommand<C>(long number, C command) {

  private static final byte COMMAND_FOLLOWS = 1;

  /**
   * Returns a codec that writes the number as text before the command, so that it is visible in
   * messages and records, and the padding in between.
   */
  static <C> Codec<NumberedCommand<C>> codec(Codec<C> commands, Padding padding) {
    return Codec.of(
        numbered -> encode(numbered, commands, padding.bytesOf(numbered.number)),
        bytes -> {
          long number = number(bytes);
          return new NumberedCommand<>(number, commands.decode(bytes));
        });
  }

  private static <C> byte[] encode(NumberedCommand<C> numbered, Codec<C> commands, int padding) {
    byte[] number = ("#" + numbered.number).getBytes(StandardCharsets.US_ASCII);
    byte[] command = commands.encode(numbered.command);
    int start = number.length + 1 + padding + 1;
    byte[] all = new byte[start + command.length];
    System.arraycopy(number, 0, all, 0, number.length);
    all[start - 1] = COMMAND_FOLLOWS;
    System.arraycopy(command, 0, all, start, command.length);
    return all;
  }

  /** Reads the number, and leaves the buffer positioned at the command. */
  static long number(ByteBuffer bytes) {
    long number = 0;
    bytes.get();
    for (byte digit = bytes.get(); digit != 0; digit = bytes.get()) {
      number = 10 * number + digit - '0';
    }
    while (bytes.get() != COMMAND_FOLLOWS) {
      // The padding consists of zeros.
    }
    return number;
  }
}
