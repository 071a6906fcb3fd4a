package io.github.multipaxos.testkit.replay;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.github.multipaxos.encoding.MalformedRecordException;
import io.github.multipaxos.encoding.RecordCodec;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.record.LogRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * What a release of an application has done in a test, and its stored form (rule RL7).
 *
 * @param name the name of the state machine
 * @param newestVersion its newest command version
 * @param uniqueIndexes for the stored name of each table, the indexes that are unique at the end
 * @param steps one for each slot, from slot 1 on
 * @param snapshot that of a member after the last slot, which has the names of the release
 * @param details null in a file of format 1
 */
public record SavedRelease(
    String name,
    int newestVersion,
    Map<String, List<String>> uniqueIndexes,
    List<Step> steps,
    Bytes snapshot,
    @Nullable SavedDetails details) {

  private static final int FORMAT = 2;

  /**
   * Git takes a file with a zero byte for binary, and leaves its line ends alone. The two line ends
   * show whether something has converted them all the same.
   */
  private static final byte[] MAGIC = "PAXOS RELEASE\0\r\n\n".getBytes(US_ASCII);

  private static final int BYTES_BEFORE_LINE_ENDS = MAGIC.length - 3;

  private static final byte NO_STATE = 0;
  private static final byte SAME_STATE = 1;
  private static final byte NEW_STATE = 2;

  /**
   * One slot.
   *
   * @param hash what the members compare after the slot
   * @param results those of the slot's commands, as texts for a report
   * @param state the application's own snapshot after the slot; null if the file has no room for it
   */
  public record Step(Decree decree, StateHash hash, List<String> results, @Nullable Bytes state) {}

  /** Returns the content of the file. */
  public byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.write(MAGIC);
    out.writeShort(FORMAT);
    out.writeShort(RecordCodec.VERSION);
    out.writeUTF(name);
    out.writeInt(newestVersion);
    out.writeInt(uniqueIndexes.size());
    for (var table : new TreeMap<>(uniqueIndexes).entrySet()) {
      out.writeUTF(table.getKey());
      writeTexts(table.getValue(), out);
    }
    out.writeInt(steps.size());
    Bytes previous = null;
    for (Step step : steps) {
      write(step, previous, out);
      previous = step.state;
    }
    writeBytes(snapshot.toArray(), out);
    Objects.requireNonNull(details, "format 1 is only read").writeTo(out);
    out.writeInt(checksumOf(bytes.toByteArray(), bytes.size()));
    return bytes.toByteArray();
  }

  private static void write(Step step, @Nullable Bytes previous, DataOutputStream out)
      throws IOException {
    LogRecord learnt = new LogRecord.Learnt(step.hash.slot(), step.decree);
    ByteBuffer record = ByteBuffer.allocate(Math.toIntExact(RecordCodec.bytes(learnt)));
    RecordCodec.write(learnt, record);
    writeBytes(record.array(), out);
    out.writeLong(step.hash.basis());
    out.writeLong(step.hash.hash());
    writeTexts(step.results, out);
    if (step.state == null) {
      out.writeByte(NO_STATE);
    } else if (Objects.equals(step.state, previous)) {
      out.writeByte(SAME_STATE);
    } else {
      out.writeByte(NEW_STATE);
      writeBytes(step.state.toArray(), out);
    }
  }

  static void writeTexts(List<String> texts, DataOutputStream out) throws IOException {
    out.writeInt(texts.size());
    for (String text : texts) {
      out.writeUTF(text);
    }
  }

  static void writeBytes(byte[] bytes, DataOutputStream out) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static int checksumOf(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }

  /**
   * Reads the content of a file.
   *
   * @param file names it in the message of a failure
   */
  public static SavedRelease decode(byte[] bytes, Object file) throws IOException {
    requireIntact(bytes, file);
    var in = new DataInputStream(new ByteArrayInputStream(bytes));
    in.skipNBytes(MAGIC.length);
    int format = in.readUnsignedShort();
    int records = in.readUnsignedShort();
    if (format > FORMAT || records > RecordCodec.VERSION) {
      throw new IOException(
          "%s has the format %d.%d of a later release of the library; use that release"
              .formatted(file, format, records));
    }
    String name = in.readUTF();
    int newestVersion = in.readInt();
    Map<String, List<String>> uniqueIndexes = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      uniqueIndexes.put(in.readUTF(), readTexts(in));
    }
    List<Step> steps = new ArrayList<>();
    Bytes previous = null;
    for (int left = in.readInt(); left > 0; left--) {
      Step step = readStep(in, previous, file);
      steps.add(step);
      previous = step.state;
    }
    Bytes snapshot = readBytes(in);
    return new SavedRelease(
        name,
        newestVersion,
        uniqueIndexes,
        steps,
        snapshot,
        format == 1 ? null : SavedDetails.readFrom(in));
  }

  /** Every format keeps the magic at the start and the checksum at the end. */
  private static void requireIntact(byte[] bytes, Object file) throws IOException {
    int common = Arrays.mismatch(bytes, MAGIC);
    int end = bytes.length - Integer.BYTES;
    if (common >= 0 && common < Math.min(bytes.length, BYTES_BEFORE_LINE_ENDS)) {
      throw new IOException(
          file
              + " is no saved release; restore it from version control, or move it out of the"
              + " directory of the releases");
    } else if (common >= 0 && common < Math.min(bytes.length, MAGIC.length)) {
      throw new IOException(
          file
              + " is damaged, because its line ends were converted; mark its directory as binary in"
              + " .gitattributes, and restore the file as it was saved");
    } else if (end < MAGIC.length || ByteBuffer.wrap(bytes).getInt(end) != checksumOf(bytes, end)) {
      throw new IOException(
          file + " is damaged, because its checksum is wrong; restore it from version control");
    }
  }

  private static Step readStep(DataInputStream in, @Nullable Bytes previous, Object file)
      throws IOException {
    LogRecord.Learnt learnt;
    try {
      learnt = (LogRecord.Learnt) RecordCodec.read(readBytes(in).buffer());
    } catch (MalformedRecordException e) {
      throw new IOException(
          file + " has a log that only a later release of the library reads; use that release", e);
    }
    StateHash hash = new StateHash(learnt.slot(), in.readLong(), in.readLong());
    List<String> results = readTexts(in);
    Bytes state =
        switch (in.readByte()) {
          case NEW_STATE -> readBytes(in);
          case SAME_STATE -> previous;
          default -> null;
        };
    return new Step(learnt.decree(), hash, results, state);
  }

  static List<String> readTexts(DataInputStream in) throws IOException {
    List<String> texts = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      texts.add(in.readUTF());
    }
    return texts;
  }

  static Bytes readBytes(DataInputStream in) throws IOException {
    return Bytes.wrap(in.readNBytes(in.readInt()));
  }
}
