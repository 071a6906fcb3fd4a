package io.github.multipaxos.testkit.check.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Writes a history file line by line. Not thread-safe. */
public final class HistoryWriter implements Closeable {

  private final Writer writer;
  private final JsonGenerator json;

  /** Creates a writer to the given output. */
  public HistoryWriter(Writer writer) throws IOException {
    this.writer = writer;
    this.json = new JsonFactory().setRootValueSeparator("").createGenerator(writer);
  }

  /**
   * Writes the events of complete operations, in order of time. Reading the file returns the same
   * operations, except for the order of the list, the line numbers, and some processes: an
   * operation that begins while its process has another one in flight is written with a process of
   * its own.
   */
  public void write(RecordedHistory history) throws IOException {
    for (HistoryEvent event : Interleaving.of(history)) {
      write(event);
    }
  }

  /**
   * Writes one line.
   *
   * @throws IllegalArgumentException if the type of the value is not supported
   */
  public void write(HistoryEvent event) throws IOException {
    requireValue(event.value()); // checked first, so that no incomplete line is written
    json.writeStartObject();
    json.writeNumberField("process", event.process());
    json.writeStringField("type", event.type().name().toLowerCase(Locale.ROOT));
    json.writeStringField("op", event.op());
    if (!event.key().isEmpty()) {
      json.writeStringField("key", event.key());
    }
    if (event.value() != null) {
      json.writeFieldName("value");
      write(event.value());
    }
    json.writeNumberField("time", event.nanos());
    json.writeEndObject();
    json.writeRaw('\n');
  }

  private static void requireValue(@Nullable Object value) {
    if (value instanceof List<?> list) {
      list.forEach(HistoryWriter::requireValue);
    } else if (!(value == null
        || value instanceof Long
        || value instanceof BigDecimal
        || value instanceof Boolean
        || value instanceof String)) {
      throw new IllegalArgumentException(
          "a history cannot hold a "
              + value.getClass().getName()
              + "; use a Long, BigDecimal, Boolean, String or a List of those");
    }
  }

  private void write(@Nullable Object value) throws IOException {
    if (value instanceof Long number) {
      json.writeNumber(number);
    } else if (value instanceof BigDecimal number) {
      json.writeNumber(number);
    } else if (value instanceof Boolean truth) {
      json.writeBoolean(truth);
    } else if (value instanceof List<?> list) {
      json.writeStartArray();
      for (Object one : list) {
        write(one);
      }
      json.writeEndArray();
    } else if (value instanceof String text) {
      json.writeString(text);
    } else {
      json.writeNull();
    }
  }

  @Override
  public void close() throws IOException {
    json.close();
    writer.close();
  }
}
