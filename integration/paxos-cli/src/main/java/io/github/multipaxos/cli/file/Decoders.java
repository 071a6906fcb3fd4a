package io.github.multipaxos.cli.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the data of the codecs that other modules own, as values for a writer of JSON. */
public interface Decoders {

  /** Knows no codec, so that all commands stay bytes. */
  Decoders NONE = new Decoders() {};

  /** Reads the commands and the state of one codec. */
  interface Decoder {

    /** Returns whether the types are known, and not only the encoding. */
    boolean hasTypes();

    /** Returns a command; empty if the bytes are not one of this codec. */
    Optional<Map<String, @Nullable Object>> command(ByteBuffer bytes);

    /**
     * Reads a state, and passes on one row at a time.
     *
     * @throws IOException if the bytes are not a state of this codec
     */
    void rows(InputStream state, Consumer<Map<String, @Nullable Object>> rows) throws IOException;
  }

  /** Returns the decoder of {@code CborCodec} for the types with these names, which may be none. */
  default Optional<Decoder> cbor(Set<String> names) {
    return Optional.empty();
  }

  /** Returns the decoder of the lock service. */
  default Optional<Decoder> locks() {
    return Optional.empty();
  }
}
