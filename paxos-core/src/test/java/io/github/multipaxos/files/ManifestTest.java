package io.github.multipaxos.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestTest {

  private static FileEntry entry(String name) {
    return new FileEntry(name, 3, 7, "ab".repeat(32));
  }

  @Test
  void joinsChecksumsAsIfTheBytesWereRead() {
    Random random = new Random(1);
    for (int i = 0; i < 200; i++) {
      byte[] all = new byte[random.nextInt(70_000)];
      random.nextBytes(all);
      int cut = random.nextInt(all.length + 1);
      int first = Crc.of(Arrays.copyOf(all, cut));
      int second = Crc.of(Arrays.copyOfRange(all, cut, all.length));

      assertThat(Crc.join(first, second, all.length - cut)).isEqualTo(Crc.of(all));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/etc", "../a", "a/../../b", "a//b", "a/", ".", "twice"})
  void refusesANameOutsideTheDirectoryOrTwice(String name) {
    assertThatThrownBy(() -> Manifest.of(List.of(entry("twice"), entry(name))))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot have the file");
  }

  @Test
  void noticesEveryChangedOrMissingByte() throws IOException {
    List<FileEntry> files = List.of(entry("größe 1"), entry("db/2"));
    byte[] intact = Manifest.of(files).encode(Manifest.Form.LINKED);
    assertThat(open(intact).manifest().orElseThrow().files()).isEqualTo(files);

    for (int at = Manifest.FORM_BYTES; at < intact.length; at++) {
      byte[] changed = intact.clone();
      changed[at] ^= (byte) 0x81;
      byte[] cut = Arrays.copyOf(intact, at);

      assertThatThrownBy(() -> open(changed)).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> open(cut)).isInstanceOf(IOException.class);
    }
  }

  private static OpenedSnapshot open(byte[] snapshot) throws IOException {
    return OpenedSnapshot.of(new ByteArrayInputStream(snapshot));
  }
}
