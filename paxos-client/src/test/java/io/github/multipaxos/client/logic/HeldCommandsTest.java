package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.client.RefusedException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class HeldCommandsTest {

  private final Encodings<byte[]> arrays = new Encodings<>(Codec.bytes());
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
  void copiesNoQueryOfWhichTheCodecLosesAPart() {
    Codec<String> lossy = Codec.of(it -> "add".getBytes(StandardCharsets.UTF_8), bytes -> "add");

    assertThat(new Encodings<>(lossy).copy("get")).isEqualTo("get");
  }
}
