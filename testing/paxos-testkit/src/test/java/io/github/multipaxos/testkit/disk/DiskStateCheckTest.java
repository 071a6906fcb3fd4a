package io.github.multipaxos.testkit.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.DiskState;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.testkit.disk.Tallies.Flaw;
import io.github.multipaxos.testkit.simulation.Simulation;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that correct stores pass, and that each broken one fails with the right advice. */
class DiskStateCheckTest {

  @TempDir Path temporary;

  @AfterEach
  void leavesNothingBehind() {
    assertThat(temporary).isEmptyDirectory();
  }

  private static DiskStateCheck<Tallies, Long, Long> check(String kind, Flaw flaw) {
    DiskStateCheck.Factory<Tallies> factory =
        directory ->
            kind.equals("journal")
                ? new JournalStore(directory, flaw)
                : new ManifestStore(directory, flaw);
    return DiskStateCheck.of(factory)
        .commands(Codec.longs(), Tallies::draw)
        .digest(Tallies::counters);
  }

  @Test
  @Tag("full")
  void cutsThePowerOfACorrectStoreEverywhere() {
    List<String> events = check("manifest", Flaw.NONE).runBelow(temporary);

    for (CutPoint point : CutPoint.values()) {
      List<String> occasions =
          CutPoint.OF_RESTORE.contains(point)
              ? List.of(" at a start", " of a peer's snapshot")
              : List.of("");
      occasions.forEach(it -> assertThat(events).contains("the power fails " + point + it));
    }
    assertThat(events)
        .anyMatch(it -> it.endsWith("of a slot during the recovery"))
        .anyMatch(it -> it.endsWith("restoreFrom() during the recovery"))
        .anyMatch(it -> it.endsWith("ahead of the log"));
  }

  @Test
  void passesOnEveryMethodOfAStore() {
    assertThat(WiredStore.class.getMethods())
        .noneMatch(it -> it.getDeclaringClass() == DiskState.class);
  }

  @Test
  void passesAStoreWithoutAMark() {
    assertThat(check("journal", Flaw.NO_MARK).runBelow(temporary))
        .noneMatch(it -> it.contains("keeps the store"));
  }

  @Tag("full")
  @Test
  void repeatsARunFromItsSeed() {
    DiskStateCheck<Tallies, Long, Long> check = check("journal", Flaw.NONE).seed(7);

    assertThat(check.runBelow(temporary))
        .isEqualTo(check.runBelow(temporary))
        .isNotEqualTo(check.seed(8).runBelow(temporary));
  }

  @ParameterizedTest
  @CsvSource({
    "manifest, IGNORES_RESTORE, applies its log a second time",
    "manifest, SKIPS_BY_SLOT, many commands share a slot",
    "manifest, READS_ONLY_WRITTEN, does not see the effects of the earlier commands",
    "manifest, MARK_APART, no order of these changes is safe",
    "journal, MARK_APART, the mark is written apart",
    "manifest, WRITES_PER_COMMAND, apply() writes effects before endSlot()",
    "journal, LINKS_GROWING_FILE, linkInto() links a file that the store writes to",
    "journal, APPENDS_TO_RECEIVED_FILE, restoreFrom() links a file that the store writes to",
    "manifest, RESTORE_KEEPS_MEMORY, restoreFrom() leaves old content",
    "journal, LINKS_TOO_LITTLE, linkInto() does not provide",
    "manifest, OPEN_REFUSES_DAMAGE, does not survive an interrupted restoreFrom()"
  })
  void catchesABrokenStore(String kind, Flaw flaw, String advice) {
    assertThatThrownBy(() -> check(kind, flaw).seed(3).runBelow(temporary))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("seed(3)", advice);
  }

  @Test
  void namesTheCutThatPrecedesAFailure() {
    assertThatThrownBy(() -> check("journal", Flaw.WRITES_PER_COMMAND).runBelow(temporary))
        .hasMessageContaining("the power fails between two commands of a slot");
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(longs = {11, 12, 13, 14, 15})
  void judgesAlikeWithOtherSeeds(long seed) {
    for (String kind : List.of("manifest", "journal")) {
      check(kind, Flaw.NONE).seed(seed).runBelow(temporary);
      check(kind, Flaw.NO_MARK).seed(seed).runBelow(temporary);
      for (Flaw flaw : List.of(Flaw.MARK_APART, Flaw.WRITES_PER_COMMAND)) {
        assertThatThrownBy(() -> check(kind, flaw).seed(seed).runBelow(temporary))
            .isInstanceOf(AssertionError.class);
      }
    }
  }

  /** Has a part of its state in the heap, depends on slots, and has results without equals. */
  private static class Mixed implements StateMachine<Long, Object>, AutoCloseable {
    final Tallies store;
    private final Set<Mixed> open;
    private long slotSum;

    Mixed(Path directory, Set<Mixed> open) {
      this.store = new JournalStore(directory, Flaw.NONE);
      this.open = open;
      open.add(this);
    }

    @Override
    public Object apply(Long command, Moment at) {
      slotSum += at.slot() + store.apply(command, at);
      return new Object();
    }

    @Override
    public Snapshot snapshot() {
      byte[] bytes = Codec.longs().encode(slotSum);
      return out -> out.write(bytes);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      slotSum = new DataInputStream(in).readLong();
    }

    @Override
    public void close() {
      assertThat(open.remove(this)).isTrue();
    }
  }

  @Test
  void passesAndClosesAMachineWithASeparateStore() {
    Set<Mixed> open = new HashSet<>();

    DiskStateCheck.<Mixed, Long, Object>of(directory -> new Mixed(directory, open), it -> it.store)
        .commands(Codec.longs(), Tallies::draw)
        .digest(it -> List.of(it.slotSum, it.store.counters()))
        .runBelow(temporary);

    assertThat(open).isEmpty();
  }

  @Test
  void catchesStateInTheHeapThatANewMachineHides() {
    DiskStateCheck<Mixed, Long, Object> check =
        DiskStateCheck.of(
            directory ->
                new Mixed(directory, new HashSet<>()) {
                  @Override
                  public Snapshot snapshot() {
                    return store.counters().isEmpty() ? Snapshot.NONE : super.snapshot();
                  }
                },
            it -> it.store);

    assertThatThrownBy(
            () ->
                check
                    .commands(Codec.longs(), Tallies::draw)
                    .digest(it -> it.slotSum)
                    .runBelow(temporary))
        .hasMessageContaining("return it always or never");
  }

  @Test
  void refusesADigestThatCannotBeCompared() {
    assertThatThrownBy(() -> check("journal", Flaw.NONE).digest(it -> it).runBelow(temporary))
        .hasMessageContaining("the digest has no equals()");
  }

  @Test
  void isNamedByASimulationThatRefusesAStore() {
    Simulation<ManifestStore, Long, Long> simulation =
        Simulation.of(3, () -> new ManifestStore(temporary)).commands(Codec.longs(), Tallies::draw);

    assertThatThrownBy(simulation::run)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("check it with DiskStateCheck");
  }

  @Test
  void namesWhatIsMissing() {
    assertThatThrownBy(() -> DiskStateCheck.of(ManifestStore::new).run())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("commands(…) and digest(…)");
  }
}
