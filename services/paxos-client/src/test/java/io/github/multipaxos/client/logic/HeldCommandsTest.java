package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.model.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class HeldCommandsTest {

  private final Encodings<byte[]> arrays = new Encodings<>(Codec.bytes(), false);
  private final HeldCommands<byte[]> commands = new HeldCommands<>(arrays::of, arrays::copy);

  @Test
  void beyondItsLimitSendsACommandOnlyIfItHasNotChanged() {
    var large = commands.hold(new byte[(int) HeldCommands.MAX_WAITING_BYTES]);
    byte[] reused = {1};
    var changed = commands.hold(reused);
    var unchanged = commands.hold(new byte[] {7});
    large.stopWaiting();
    var kept = commands.hold(reused);

    reused[0] = 2;

    assertThatThrownBy(changed::encoded)
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("changed while it waited");
    assertThat(unchanged.encoded().toArray()).containsExactly(7);
    assertThat(kept.encoded().toArray()).containsExactly(1);
  }

  @Test
  void beyondItsLimitKeepsACommandWhoseCodecVaries() {
    AtomicInteger calls = new AtomicInteger();
    var salted =
        new HeldCommands<byte[]>(
            it -> it.length > 0 ? Bytes.wrap(it) : Bytes.utf8("call " + calls.incrementAndGet()),
            it -> it);
    var _ = salted.hold(new byte[(int) HeldCommands.MAX_WAITING_BYTES]);

    assertThat(salted.hold(new byte[0]).encoded().toUtf8()).isEqualTo("call 1");
  }

  @Test
  void keepsNoArrayThatTheCodecHasTakenFromTheRequest() {
    var blobs =
        new Encodings<AtomicReference<byte[]>>(
            Codec.of(AtomicReference::get, it -> new AtomicReference<>(Codec.bytes().decode(it))),
            true);
    var blob = new AtomicReference<>(new byte[] {1});
    Bytes command = blobs.of(blob);
    var query = blobs.copy(blob);

    blob.get()[0] = 2;

    assertThat(command.toArray()).containsExactly(1);
    assertThat(query.get()).containsExactly(1);
  }

  @Test
  void copiesNoQueryOfWhichTheCodecLosesAPart() {
    Codec<String> lossy = Codec.of(it -> "add".getBytes(StandardCharsets.UTF_8), bytes -> "add");

    assertThat(new Encodings<>(lossy, false).copy("get")).isEqualTo("get");
  }
}
