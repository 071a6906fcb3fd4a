package io.github.multipaxos.replica.simulation;

import io.github.multipaxos.replica.simulation.shop.Requests.Booking;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The other system, which gets the rows of the outbox and drops the keys that it has had (V6). */
final class Receiver {

  private final Story story;
  private final Answers answers;
  private final int maxRows;
  private final NavigableMap<Long, Booking> stored = new TreeMap<>();

  /** How many of the model's bookings have arrived. */
  private int arrived;

  private boolean isDown;
  private boolean isChecked = true;

  Receiver(Story story, Answers answers, int maxRows) {
    this.maxRows = maxRows;
    this.story = story;
    this.answers = answers;
  }

  void setDown(boolean isDown) {
    this.isDown = isDown;
  }

  /** Gives up the checks, because rows may have come from a wrong state, as the manual allows. */
  void distrust() {
    isChecked = false;
  }

  /** Keeps the rows that a restored backup lacks, but expects others after those of the backup. */
  void onRestore() {
    arrived = Math.min(arrived, answers.model().bookings().size());
  }

  int arrived() {
    return arrived;
  }

  boolean awaitsRows() {
    return isChecked && arrived < answers.model().bookings().size();
  }

  void deliver(NavigableMap<Long, Booking> batch) throws IOException {
    if (isDown || batch.size() > maxRows) {
      throw new IOException("the receiver is down, or the batch too large");
    }
    story.count("a batch of the outbox");
    if (isChecked) {
      batch.forEach(this::store);
    }
  }

  private void store(long key, Booking row) {
    List<Booking> expected = answers.model().bookings();
    if (!stored.isEmpty() && key <= stored.lastKey()) {
      if (!row.equals(stored.get(key))) {
        story.violate(
            "V6",
            "the receiver drops the new "
                + row
                + ", whose key "
                + key
                + " is not above its highest");
      }
    } else if (arrived == expected.size() || !expected.get(arrived).equals(row)) {
      story.violate(
          "V6", "the receiver got " + row + ", which is not booking " + arrived + " of the model");
    } else {
      stored.put(key, row);
      arrived++;
    }
  }
}
