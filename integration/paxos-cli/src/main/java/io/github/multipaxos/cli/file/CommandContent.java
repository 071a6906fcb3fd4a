package io.github.multipaxos.cli.file;

import io.github.multipaxos.Codec;
import io.github.multipaxos.cli.file.CodecOption.Choice;
import io.github.multipaxos.cli.file.Decoders.Decoder;
import io.github.multipaxos.node.state.MachineKind;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionRequest;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the bytes of commands: first the session around them, as the recorded kind says, and then
 * the application's part, as the announced names say. Never shows the key of a session.
 */
final class CommandContent {

  private static final Codec<ByteBuffer> UNREAD = Codec.of(CommandContent::array, it -> it);
  private static final Codec<SessionRequest<ByteBuffer>> REQUESTS = SessionRequest.codec(UNREAD);
  private static final Codec<SessionCommand<ByteBuffer>> COMMANDS = SessionCommand.codec(UNREAD);

  private final Decoders decoders;
  private final Choice choice;
  private final MachineKind kind;
  private final Consumer<String> notes;
  private final Map<Set<String>, Optional<Decoder>> byNames = new WeakHashMap<>();
  private boolean hasAssumedLocks;

  CommandContent(Decoders decoders, Choice choice, MachineKind kind, Consumer<String> notes) {
    this.decoders = decoders;
    this.choice = choice;
    this.kind = kind;
    this.notes = notes;
  }

  /**
   * The content of one command.
   *
   * @param fields the session, and one of {@code command}, {@code hex} and {@code upkeep}
   * @param envelope the command of the session; null for a tick, and without sessions
   */
  record Content(
      Map<String, @Nullable Object> fields, @Nullable SessionCommand<ByteBuffer> envelope) {

    /** Returns whether it only moves the clocks, or keeps a session alive. */
    boolean isRoutine() {
      return fields.containsKey("upkeep")
          && (envelope == null || envelope instanceof SessionCommand.KeepAlive);
    }
  }

  /** Returns what the attempts of a command have in common, if it belongs to a session. */
  Optional<ByteBuffer> retryKey(ByteBuffer bytes) {
    if (kind.words().startsWith(StoredSessions.OWNING)) {
      return REQUESTS.retryKey(bytes);
    }
    return kind.words().startsWith(StoredSessions.PLAIN)
        ? COMMANDS.retryKey(bytes)
        : Optional.empty();
  }

  /** Reads a command whose origin has announced these names. */
  Content read(ByteBuffer bytes, Set<String> names) {
    Optional<Decoder> cbor =
        byNames
            .computeIfAbsent(names, decoders::cbor)
            .filter(it -> choice == Choice.CBOR || (choice == Choice.AUTO && it.hasTypes()));
    boolean isRecorded = !kind.equals(MachineKind.UNKNOWN);
    String wrapper = isRecorded ? kind.words() : wrapperOf(bytes);
    boolean mayBeLocks =
        choice == Choice.LOCKS
            || (choice == Choice.AUTO
                && names.isEmpty()
                && wrapper.startsWith(StoredSessions.OWNING));
    Optional<Decoder> decoder = mayBeLocks ? decoders.locks() : cbor;
    try {
      Content content =
          unwrap(
              wrapper, bytes.duplicate(), decoder.filter(it -> StoredSessions.isOnlyWrapper(kind)));
      boolean isDecoded = content.fields.containsKey("command");
      if (isDecoded && mayBeLocks && choice == Choice.AUTO && !hasAssumedLocks) {
        hasAssumedLocks = true;
        notes.accept(CodecOption.ASSUMES_LOCKS + "; if it is not, add --codec hex");
      }
      boolean isKnownCodec = cbor.isPresent() || choice == Choice.LOCKS || hasAssumedLocks;
      if (isRecorded || isDecoded || (isKnownCodec && wrapper.equals(StoredSessions.OWNING))) {
        return content;
      }
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      return unwrap("", bytes, Optional.empty()); // it is no command of a session
    }
    return unwrap("", bytes, Optional.empty()); // nothing confirms what the first byte suggests
  }

  /**
   * Returns the wrapper in a directory that records no kind. The two wrappers and {@code CborCodec}
   * all begin with different bytes, so this is certain once the codec is known.
   */
  private static String wrapperOf(ByteBuffer bytes) {
    int first = bytes.hasRemaining() ? bytes.get(bytes.position()) : 0;
    if (first >= -5 && first < 0) {
      return StoredSessions.OWNING;
    }
    return first == 1 ? StoredSessions.PLAIN : "";
  }

  private static Content unwrap(String wrapper, ByteBuffer bytes, Optional<Decoder> decoder) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    SessionCommand<ByteBuffer> envelope;
    if (wrapper.startsWith(StoredSessions.OWNING)) {
      envelope = REQUESTS.decode(bytes).command().orElse(null);
    } else if (wrapper.startsWith(StoredSessions.PLAIN)) {
      envelope = COMMANDS.decode(bytes);
    } else {
      addCommand(bytes, decoder, fields);
      return new Content(fields, null);
    }
    switch (envelope) {
      case SessionCommand.Exec<ByteBuffer> exec -> {
        fields.put("session", exec.session().toString());
        fields.put("sequence", exec.sequence());
        addCommand(exec.command(), decoder, fields);
      }
      case SessionCommand.Plain<ByteBuffer> plain -> addCommand(plain.command(), decoder, fields);
      case SessionCommand.KeepAlive<ByteBuffer> keepAlive -> {
        fields.put("session", keepAlive.session().toString());
        fields.put("upkeep", "keep alive");
      }
      case SessionCommand.Close<ByteBuffer> close -> {
        fields.put("session", close.session().toString());
        fields.put("upkeep", "close");
      }
      case null, default -> fields.put("upkeep", envelope == null ? "tick" : "open");
    }
    return new Content(fields, envelope);
  }

  private static void addCommand(
      ByteBuffer bytes, Optional<Decoder> decoder, Map<String, @Nullable Object> fields) {
    decoder
        .flatMap(it -> it.command(bytes.duplicate()))
        .ifPresentOrElse(
            it -> fields.put("command", it),
            () -> fields.put("hex", HexFormat.of().formatHex(array(bytes))));
  }

  private static byte[] array(ByteBuffer bytes) {
    byte[] array = new byte[bytes.remaining()];
    bytes.get(bytes.position(), array);
    return array;
  }
}
