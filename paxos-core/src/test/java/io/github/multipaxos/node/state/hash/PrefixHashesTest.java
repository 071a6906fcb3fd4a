package io.github.multipaxos.node.state.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.model.PrefixHash;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class PrefixHashesTest {

  private static final long FAR = 1_000_000;

  private final PrefixHashes hashes = new PrefixHashes();

  private static void addThrough(long slot, PrefixHashes to) {
    while (to.newest() < slot) {
      to.add(to.newest() + 1, -(to.newest() + 1));
    }
  }

  private static PrefixHashes writtenAndRead(PrefixHashes hashes) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    hashes.writeTo(new DataOutputStream(bytes));
    assertThat(bytes.size()).isLessThan(16 << 10);
    return PrefixHashes.readFrom(
        new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
  }

  @Test
  void knowsNothingBeforeTheFirstSlot() {
    assertThat(hashes.upTo(0)).isEqualTo(PrefixHash.NONE);
    assertThat(hashes.upTo(FAR)).isEqualTo(PrefixHash.NONE);
    assertThat(hashes.after(1)).isZero();
  }

  @Test
  void growsByOneRingWithEachDoublingOfTheLog() {
    assertThat(hashes.capacity()).isZero();

    addThrough(1023, hashes);
    assertThat(hashes.capacity()).isEqualTo(10 * 128);

    addThrough(1024, hashes);
    assertThat(hashes.capacity()).isEqualTo(11 * 128);
    assertThat(hashes.copy().capacity()).isEqualTo(11 * 128);
    assertThat(hashes.after(512)).isEqualTo(-512);
  }

  @Test
  void knowsNothingBeforeTheFirstSlotThatWasAdded() {
    hashes.add(1001, 7);

    assertThat(hashes.after(1001)).isEqualTo(7);
    assertThat(hashes.upTo(1000)).isEqualTo(PrefixHash.NONE);
  }

  @Test
  void knowsEachOfTheLatestSlots() {
    addThrough(FAR, hashes);

    for (long slot = FAR - 100; slot <= FAR; slot++) {
      assertThat(hashes.upTo(slot)).isEqualTo(new PrefixHash(slot, -slot));
    }
    assertThat(hashes.after(FAR + 1)).isZero();
  }

  /** The compared slot is below the requested one by only a small part of the distance. */
  @Test
  void knowsASlotCloseToAnyEarlierOne() {
    addThrough(FAR, hashes);

    for (long slot = 1; slot <= FAR; slot += 1 + slot / 100) {
      PrefixHash found = hashes.upTo(slot);
      assertThat(found.hash()).isEqualTo(-found.slot());
      assertThat(slot - found.slot()).isBetween(0L, (FAR - slot) / 60);
    }
  }

  /** Otherwise the two nodes would have no slot to compare. */
  @Test
  void sharesASlotWithAPeerThatIsFurtherAhead() {
    PrefixHashes ahead = new PrefixHashes();
    addThrough(FAR, ahead);

    for (long slot = 1; slot <= 5_000; slot++) {
      addThrough(slot, hashes);
      PrefixHash told = ahead.upTo(slot);
      assertThat(hashes.after(told.slot())).isEqualTo(told.hash());
    }
  }

  @Test
  void surviveInASnapshot() throws IOException {
    for (long newest : new long[] {0, 1, 127, 128, 300, 70_000, FAR}) {
      addThrough(newest, hashes);

      PrefixHashes read = writtenAndRead(hashes);

      assertThat(read.newest()).isEqualTo(newest);
      for (long slot = 1; slot <= newest; slot += 1 + slot / 100) {
        assertThat(read.upTo(slot)).isEqualTo(hashes.upTo(slot));
      }
    }
  }

  @Test
  void doNotChangeInACopy() {
    addThrough(200, hashes);
    PrefixHashes copy = hashes.copy();

    addThrough(400, hashes);

    assertThat(copy.newest()).isEqualTo(200);
    assertThat(copy.upTo(199)).isEqualTo(new PrefixHash(199, -199));
  }
}
