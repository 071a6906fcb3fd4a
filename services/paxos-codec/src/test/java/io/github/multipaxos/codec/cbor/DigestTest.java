package io.github.multipaxos.codec.cbor;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.DefaultValue;
import io.github.multipaxos.codec.StoredName;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.DayOfWeek;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DigestTest {

  record State(Set<DayOfWeek> days, String text) {}

  @StoredName("State")
  record Later(
      Set<DayOfWeek> days,
      String text,
      Optional<String> note,
      List<String> tags,
      Timers<String> timers,
      @DefaultValue("3") int level,
      String unset) {}

  private static final CborSnapshots<State> STATES = CborSnapshots.of(State.class);
  private static final State STATE =
      new State(new LinkedHashSet<>(List.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY)), "x".repeat(300));

  @Test
  void hashesTheCanonicalBytes() throws NoSuchAlgorithmException {
    byte[] bytes = CborCodec.of(State.class).encode(STATE);
    State reordered =
        new State(new LinkedHashSet<>(List.of(DayOfWeek.FRIDAY, DayOfWeek.MONDAY)), STATE.text);

    assertThat(STATES.digest(STATE))
        .isEqualTo(ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(bytes)).getLong())
        .isEqualTo(STATES.digest(reordered))
        .isNotEqualTo(STATES.digest(new State(STATE.days, null)));
  }

  @Test
  void ignoresNewComponentsUntilTheyAreUsed() {
    assertThat(later(3)).isEqualTo(STATES.digest(STATE));
    assertThat(later(4)).isNotEqualTo(STATES.digest(STATE));
  }

  private static long later(int level) {
    return CborSnapshots.of(Later.class)
        .digest(
            new Later(
                STATE.days, STATE.text, Optional.empty(), List.of(), new Timers<>(), level, null));
  }
}
