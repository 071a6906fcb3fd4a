package io.github.multipaxos.cli.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.github.multipaxos.cli.file.Decoders.Decoder;
import io.github.multipaxos.codec.cbor.CborView;
import io.github.multipaxos.coordination.proto.Claim;
import io.github.multipaxos.coordination.proto.Entry;
import io.github.multipaxos.coordination.proto.Request;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the commands and the snapshot of {@code CoordinationMachine}. No file records that it is
 * that service, so this class takes only what has exactly its form.
 */
final class LockData implements Decoder {

  private static final int NEWEST_FORMAT = 2;

  /** Far above the limits of the service, and small enough for any heap. */
  private static final int MAX_MESSAGE_BYTES = 4 << 20;

  @Override
  public boolean hasTypes() {
    return true;
  }

  @Override
  public Optional<Map<String, @Nullable Object>> command(ByteBuffer bytes) {
    if (bytes.remaining() > MAX_MESSAGE_BYTES) {
      return Optional.empty();
    }
    try {
      Request request = Request.parseFrom(bytes);
      requireKnown(request);
      for (var field : request.getAllFields().entrySet()) {
        if (field.getValue() instanceof Message operation) {
          Map<String, @Nullable Object> command = new LinkedHashMap<>();
          command.put("$type", operation.getDescriptorForType().getName());
          command.put("name", request.getName());
          command.putAll(fieldsOf(operation));
          return Optional.of(command);
        }
      }
      return Optional.empty();
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  @Override
  public void rows(InputStream state, Consumer<Map<String, @Nullable Object>> rows)
      throws IOException {
    DataInputStream in = new DataInputStream(state);
    int format = in.readInt();
    if (format < 1 || format > NEWEST_FORMAT) {
      throw new IOException("it has no format of the lock service that this release reads");
    }
    long lastToken = in.readLong();
    for (int index = 0, count = in.readInt(); index < count; index++) {
      rows.accept(row("locks", "index", index, fieldsOf(requireKnown(Claim.parseFrom(next(in))))));
    }
    for (int left = in.readInt(); left > 0; left--) {
      Entry entry = requireKnown(Entry.parseFrom(next(in)));
      Map<String, @Nullable Object> fields = fieldsOf(entry);
      fields.remove("key");
      rows.accept(row("entries", "key", entry.getKey(), fields));
    }
    Map<String, @Nullable Object> tokens = new LinkedHashMap<>();
    tokens.put("table", "tokens");
    tokens.put("value", CborView.formOf(lastToken));
    rows.accept(tokens);
  }

  private static byte[] next(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > MAX_MESSAGE_BYTES) {
      throw new IOException("it has a lock or an entry of " + length + " bytes");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return bytes;
  }

  private static Map<String, @Nullable Object> row(
      String table, String placeName, Object place, Object value) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    row.put("table", table);
    row.put(placeName, place);
    row.put("value", value);
    return row;
  }

  private static <T extends Message> T requireKnown(T message)
      throws InvalidProtocolBufferException {
    if (!message.getUnknownFields().asMap().isEmpty()) {
      throw new InvalidProtocolBufferException("it has a field that this release does not know");
    }
    for (Object value : message.getAllFields().values()) {
      if (value instanceof Message part) {
        requireKnown(part);
      }
    }
    return message;
  }

  /** Returns the fields that are set. */
  private static Map<String, @Nullable Object> fieldsOf(Message message) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (Map.Entry<FieldDescriptor, Object> field : message.getAllFields().entrySet()) {
      fields.put(field.getKey().getJsonName(), plain(field.getValue()));
    }
    return fields;
  }

  private static Object plain(Object value) {
    return switch (value) {
      case Message message -> fieldsOf(message);
      case List<?> list -> list.stream().map(LockData::plain).toList();
      case ByteString bytes -> // most values of entries are texts
          bytes.isValidUtf8() ? bytes.toString(UTF_8) : CborView.formOf(bytes.toByteArray());
      case null, default -> CborView.formOf(value);
    };
  }
}
