package io.github.multipaxos.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class BootsTest {

  @Test
  void remembersTheIdOfEachBoot() {
    Boots boots = Boots.NONE.opened(71).opened(72).opened(73);

    assertThat(boots).isEqualTo(new Boots(3, List.of(73L, 72L, 71L)));
    assertThat(boots.bootId()).isEqualTo(73);
    for (long boot = 1; boot <= 3; boot++) {
      assertThat(boots.bootIdOf(boot)).isEqualTo(OptionalLong.of(70 + boot));
    }
    assertThat(boots.bootIdOf(0)).isEmpty();
    assertThat(boots.bootIdOf(4)).isEmpty();
  }

  @Test
  void forgetsOldBoots() {
    Boots boots = Boots.NONE;
    for (long boot = 1; boot <= 2 * Boots.MAX_BOOT_IDS; boot++) {
      boots = boots.opened(-boot);
    }

    assertThat(boots.boot()).isEqualTo(2 * Boots.MAX_BOOT_IDS);
    assertThat(boots.bootIds()).hasSize(Boots.MAX_BOOT_IDS);
    assertThat(boots.bootIdOf(Boots.MAX_BOOT_IDS)).isEmpty();
    assertThat(boots.bootIdOf(Boots.MAX_BOOT_IDS + 1))
        .isEqualTo(OptionalLong.of(-Boots.MAX_BOOT_IDS - 1));
  }

  @Test
  void mayRememberTheLatestBootOnly() {
    Boots boots = Boots.latest(9, 79).opened(80);

    assertThat(boots.bootIdOf(8)).isEmpty();
    assertThat(boots.bootIdOf(9)).isEqualTo(OptionalLong.of(79));
    assertThat(boots.boot()).isEqualTo(10);
  }

  @Test
  void rejectsMoreBootIdsThanBoots() {
    assertThatThrownBy(() -> new Boots(2, List.of(1L, 2L, 3L)))
        .hasMessage("boot history has 3 boot ids for 2 boots; the limit is 256");
    assertThatThrownBy(() -> new Boots(1000, Collections.nCopies(257, 1L)))
        .hasMessage("boot history has 257 boot ids for 1000 boots; the limit is 256");
  }

  @Test
  void isShortInLogLines() {
    assertThat(Boots.NONE).hasToString("0, knows 0");
    assertThat(Boots.NONE.opened(1).opened(0xab)).hasToString("2 with id ab, knows 2");
  }
}
