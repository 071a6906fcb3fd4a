package io.github.multipaxos.testkit.replay;

import static io.github.multipaxos.testkit.replay.SavedRelease.readBytes;
import static io.github.multipaxos.testkit.replay.SavedRelease.readTexts;
import static io.github.multipaxos.testkit.replay.SavedRelease.writeBytes;
import static io.github.multipaxos.testkit.replay.SavedRelease.writeTexts;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.model.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The part of a saved release that format 2 has added (rule RL7).
 *
 * @param resultNames the names of the result of each request, as {@code AnswerSchema} has them
 * @param slots one for each slot, from slot 1 on
 * @param indexes one for each index that is unique at the end
 */
public record SavedDetails(
    Map<String, Set<String>> resultNames,
    Set<String> eventNames,
    List<Answers> slots,
    List<IndexSample> indexes) {

  /** What clients get from one slot: an outcome for each command, and the events. */
  public record Answers(List<Outcome> outcomes, List<Event> events) {}

  /**
   * The outcome of a command.
   *
   * @param code that of its failure; empty if it has succeeded
   * @param result the encoded result; empty if there is none, or if it is too large
   */
  public record Outcome(String code, Bytes result) {}

  /**
   * An event.
   *
   * @param value the encoded event; empty if it is too large
   * @param text the key and the event, for a report
   */
  public record Event(String key, Bytes value, String text) {}

  /**
   * Shows what an index is an index of.
   *
   * @param rows some encoded rows of its table
   * @param values the indexed value of each, as a text
   */
  public record IndexSample(String table, String index, List<Bytes> rows, List<String> values) {}

  private interface Writer<T> {
    void write(T element) throws IOException;
  }

  private interface Reader<T> {
    T read() throws IOException;
  }

  void writeTo(DataOutputStream out) throws IOException {
    writeAll(
        List.copyOf(new TreeMap<>(resultNames).entrySet()),
        out,
        request -> {
          out.writeUTF(request.getKey());
          writeNames(request.getValue(), out);
        });
    writeNames(eventNames, out);
    writeAll(slots, out, slot -> write(slot, out));
    writeAll(
        indexes,
        out,
        index -> {
          out.writeUTF(index.table);
          out.writeUTF(index.index);
          writeAll(index.rows, out, row -> writeBytes(row.toArray(), out));
          writeTexts(index.values, out);
        });
  }

  private static void write(Answers slot, DataOutputStream out) throws IOException {
    writeAll(
        slot.outcomes,
        out,
        outcome -> {
          out.writeUTF(outcome.code);
          writeBytes(outcome.result.toArray(), out);
        });
    writeAll(
        slot.events,
        out,
        event -> {
          out.writeUTF(event.key);
          writeBytes(event.value.toArray(), out);
          out.writeUTF(event.text);
        });
  }

  /** A name with a default value can be too long for {@code writeUTF}. */
  private static void writeNames(Set<String> names, DataOutputStream out) throws IOException {
    writeAll(List.copyOf(new TreeSet<>(names)), out, it -> writeBytes(it.getBytes(UTF_8), out));
  }

  private static <T> void writeAll(List<T> all, DataOutputStream out, Writer<T> writer)
      throws IOException {
    out.writeInt(all.size());
    for (T element : all) {
      writer.write(element);
    }
  }

  static SavedDetails readFrom(DataInputStream in) throws IOException {
    Map<String, Set<String>> resultNames = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      resultNames.put(in.readUTF(), readNames(in));
    }
    return new SavedDetails(
        resultNames,
        readNames(in),
        readAll(in, () -> readAnswers(in)),
        readAll(
            in,
            () ->
                new IndexSample(
                    in.readUTF(), in.readUTF(), readAll(in, () -> readBytes(in)), readTexts(in))));
  }

  private static Answers readAnswers(DataInputStream in) throws IOException {
    return new Answers(
        readAll(in, () -> new Outcome(in.readUTF(), readBytes(in))),
        readAll(in, () -> new Event(in.readUTF(), readBytes(in), in.readUTF())));
  }

  private static Set<String> readNames(DataInputStream in) throws IOException {
    return new TreeSet<>(readAll(in, () -> new String(readBytes(in).toArray(), UTF_8)));
  }

  private static <T> List<T> readAll(DataInputStream in, Reader<T> reader) throws IOException {
    List<T> all = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      all.add(reader.read());
    }
    return all;
  }
}
