package io.github.multipaxos.testkit.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that an image shows one instant, although a thread of the store adds and deletes files.
 */
class ImageTest {

  @Test
  void showsOneInstantOfAChangingDirectory(@TempDir Path root) throws IOException {
    Path live = Files.createDirectory(root.resolve("live"));
    Path copy = root.resolve("copy");
    SharedFiles shared = new SharedFiles(root.resolve("shared"));
    ManifestStore store = new ManifestStore(live);
    write(store, 1);

    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(
            () -> LongStream.rangeClosed(2, 100).forEach(slot -> write(store, slot)),
            task -> new Thread(task).start());
    try {
      do {
        Image.of(live, shared).writeTo(copy);

        ManifestStore copied = new ManifestStore(copy);
        long slot = ByteBuffer.wrap(copied.open().orElseThrow()).getLong();
        assertThat(copied.counters()).isEqualTo(Map.of(1L, slot));
      } while (!writer.isDone());
    } finally {
      writer.join();
    }
  }

  private static void write(ManifestStore store, long slot) {
    store.apply(1L, new Moment(slot, 0));
    try {
      store.endSlot(slot, Codec.longs().encode(slot));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
