package io.github.multipaxos.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.multipaxos.testkit.replay.SavedRelease;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** Turns a saved release into one of format 1, which ends after the snapshot. */
final class EarlierFormat {

  private static final int PLACE_OF_NUMBER = 17;

  private EarlierFormat() {}

  static void rewrite(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    byte[] snapshot = SavedRelease.decode(bytes, file).snapshot().toArray();
    int end =
        new String(bytes, ISO_8859_1).lastIndexOf(new String(snapshot, ISO_8859_1))
            + snapshot.length;
    ByteBuffer earlier = ByteBuffer.wrap(Arrays.copyOf(bytes, end + Integer.BYTES));
    earlier.putShort(PLACE_OF_NUMBER, (short) 1);
    CRC32C crc = new CRC32C();
    crc.update(earlier.array(), 0, end);
    Files.write(file, earlier.putInt(end, (int) crc.getValue()).array());
  }
}
