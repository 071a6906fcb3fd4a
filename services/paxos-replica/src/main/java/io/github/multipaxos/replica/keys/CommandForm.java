package io.github.multipaxos.replica.keys;

import io.github.multipaxos.table.format.RowHash;
import java.nio.ByteBuffer;

/**
 * Hashes the <em>form</em> of an encoded command: the names of its components, and its
 * floating-point numbers. The row of a key has this hash, which members of 6a99f207 read (rule
 * SV6).
 */
public final class CommandForm {

  // The major types of CBOR, and the first argument that says how many further bytes it has.
  private static final int BYTES = 2;
  private static final int TEXT = 3;
  private static final int ARRAY = 4;
  private static final int MAP = 5;
  private static final int TAG = 6;
  private static final int SIMPLE = 7;
  private static final int ONE_BYTE = 24;

  private static final int FORM_BITS = 24;

  private final ByteBuffer in;
  private long hash;

  private CommandForm(ByteBuffer in, long seed) {
    this.in = in;
    this.hash = seed;
  }

  /** Returns 8 bits of a hash of the name of a well-formed command, and 24 of one of its form. */
  public static int of(ByteBuffer command, long seed) {
    CommandForm form = new CommandForm(command.slice(), seed);
    if (form.nextType() == ARRAY) {
      var _ = form.readArgument();
      form.add(/* isName= */ true);
    }
    int name = (int) form.hash;
    while (form.in.hasRemaining()) {
      form.add(/* isName= */ false);
    }
    return name << FORM_BITS | (int) (form.hash >>> (Long.SIZE - FORM_BITS));
  }

  private int nextType() {
    return Byte.toUnsignedInt(in.get(in.position())) >> 5;
  }

  private long readArgument() {
    int first = in.get() & 0x1F;
    long argument = first < ONE_BYTE ? first : 0;
    for (int left = first < ONE_BYTE ? 0 : 1 << (first - ONE_BYTE); left > 0; left--) {
      argument = argument << Byte.SIZE | Byte.toUnsignedInt(in.get());
    }
    return argument;
  }

  private void add(boolean isName) {
    int type = nextType();
    int start = in.position();
    long argument = readArgument();
    switch (type) {
      case BYTES, TEXT -> {
        if (isName) {
          byte[] name = new byte[(int) argument];
          in.get(name);
          hash = RowHash.add(hash, name);
        } else {
          in.position(in.position() + (int) argument);
        }
      }
      case ARRAY -> {
        for (long left = argument; left > 0; left--) {
          add(/* isName= */ false);
        }
      }
      case MAP -> {
        hash = RowHash.add(hash, argument);
        for (long left = argument; left > 0; left--) {
          add(/* isName= */ true);
          add(/* isName= */ false);
        }
      }
      case TAG -> add(/* isName= */ false);
      case SIMPLE -> hash = in.position() - start > 1 ? RowHash.add(hash, argument) : hash;
      default -> {}
    }
  }
}
