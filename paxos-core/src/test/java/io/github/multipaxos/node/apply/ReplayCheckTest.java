package io.github.multipaxos.node.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.tables.KeyCensus;
import io.github.multipaxos.node.tables.ValueCensus;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.spi.LocalFacts;
import io.github.multipaxos.wrapper.TableKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Rule L10, on a sole replica. */
class ReplayCheckTest {

  private final Map<String, byte[]> stored = new HashMap<>();
  private final LocalFacts facts =
      new LocalFacts() {
        @Override
        public Optional<byte[]> get(String name) {
          return Optional.ofNullable(stored.get(name));
        }

        @Override
        public void put(String name, byte[] value) {
          stored.put(name, value);
        }
      };

  private static StateHash hash(long slot, long digest) {
    StateHash commands = HashPart.COMMANDS.addTo(new StateHash(slot, 0, 0), 0, -1);
    return HashPart.DIGEST.addTo(commands, 0, digest << 24);
  }

  @Test
  void stopsAtAnotherDigestAndKeepsTheStoredHash() throws StateMachineFailure {
    new ReplayCheck(facts, /* keys= */ null).remember(hash(2, 1));

    ReplayCheck harmful = new ReplayCheck(facts, /* keys= */ null);
    assertThatThrownBy(() -> harmful.check(hash(2, 9)))
        .isInstanceOf(StateMachineFailure.class)
        .hasMessageContainingAll("gives another state", "digestOnlyVersion()");
    assertThat(harmful.remember(hash(4, 9))).isFalse();

    ReplayCheck previous = new ReplayCheck(facts, /* keys= */ null);
    previous.check(hash(2, 1));
    assertThat(previous.remember(hash(4, 1))).isTrue();
  }

  @Test
  void hasNotEndedWhileItsLastSlotIsAppliedButUnchecked() {
    new ReplayCheck(facts, /* keys= */ null).remember(hash(2, 1));
    ReplayCheck check = new ReplayCheck(facts, /* keys= */ null);
    assertThat(check.hasEndedAt(1)).isFalse();

    check.beforeSlot(2);

    assertThat(check.hasEndedAt(2)).isFalse();
    assertThat(check.hasPassedAt(2)).isFalse();
    check.afterChecks();
    assertThat(check.hasPassedAt(2)).isTrue();
  }

  @Test
  void forgetsTheKeysForGoodOnceAnOperatorHasDeletedTheAgreedHash() {
    ReplayCheck harmful = new ReplayCheck(facts, /* keys= */ null);
    harmful.remember(hash(100, 1));
    harmful.rememberStop(
        new KeyCensus(101, 0, List.of(new TableKeys("users", 1, 7))), ValueCensus.NONE);
    assertThat(new ReplayCheck(facts, /* keys= */ null).expectsKeysOf(101)).isTrue();

    stored.remove("agreed");
    new ReplayCheck(facts, /* keys= */ null).remember(hash(64, 2)); // and is killed in the replay

    assertThat(new ReplayCheck(facts, /* keys= */ null).expectsKeysOf(101)).isFalse();
  }
}
