package io.github.multipaxos.cli.file;

import io.github.multipaxos.codec.cbor.CborView;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The codecs that the command {@code paxos} reads without a class of the application. */
public final class KnownCodecs implements Decoders {

  /** Creates the decoders. */
  public KnownCodecs() {}

  @Override
  public Optional<Decoder> cbor(Set<String> names) {
    return Optional.of(new Cbor(CborView.of(names)));
  }

  @Override
  public Optional<Decoder> locks() {
    return Optional.of(new LockData());
  }

  private record Cbor(CborView view) implements Decoder {

    @Override
    public boolean hasTypes() {
      return view.hasTypes();
    }

    @Override
    public Optional<Map<String, @Nullable Object>> command(ByteBuffer bytes) {
      try {
        return Optional.of(view.read(bytes));
      } catch (IllegalArgumentException e) {
        return Optional.empty();
      }
    }

    @Override
    public void rows(InputStream state, Consumer<Map<String, @Nullable Object>> rows)
        throws IOException {
      view.readRows(state, rows);
    }
  }
}
