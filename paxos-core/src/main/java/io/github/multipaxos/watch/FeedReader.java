package io.github.multipaxos.watch;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.RejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A position in a {@link Feed}, from which a slot can be read in parts. It holds no event between
 * calls, so it takes the same memory however large the slots and however slow its user are. Use it
 * on one thread at a time.
 *
 * @param <E> the event type
 */
public final class FeedReader<E> implements AutoCloseable {

  private final Ring<E> ring;
  private final Ring.Cursor cursor;
  private final String prefix;
  private long toldThrough;

  /** The index of the next event in the slot {@link #toldThrough}; 0 between slots. */
  private int nextIndex;

  FeedReader(Ring<E> ring, String prefix, long afterSlot, Runnable onNews) {
    this.ring = ring;
    this.prefix = prefix;
    this.toldThrough = afterSlot;
    this.cursor = new Ring.Cursor(prefix, afterSlot, onNews);
    ring.open(cursor);
  }

  /**
   * Returns the next update, or null if there is none yet. {@link Update.Events} may be only a part
   * of their slot: see {@link #isWithinSlot}. A gap can follow any part, and closes the reader.
   *
   * @param hasRoom is shown each event of the part, and returns whether another may follow
   * @throws RejectedException if the node has stopped
   */
  public @Nullable Update<E> poll(Predicate<? super E> hasRoom) {
    String stopped = ring.stopped();
    if (stopped != null) {
      throw new RejectedException(ErrorCodes.STOPPED, stopped);
    }
    Ring.Found<E> found = isWithinSlot() ? ring.again(toldThrough) : ring.next(cursor);
    for (; found != null; found = ring.next(cursor)) {
      Update<E> update =
          found instanceof Ring.Slot<E> slot
              ? partOf(slot, hasRoom)
              : ((Ring.Notice<E>) found).update();
      if (update instanceof Update.Gap) {
        close();
        return update;
      } else if (update instanceof Update.Events
          || (update != null && update.slot() > toldThrough)) {
        toldThrough = update.slot();
        return update;
      }
    }
    return null;
  }

  private @Nullable Update<E> partOf(Ring.Slot<E> slot, Predicate<? super E> hasRoom) {
    List<E> part = new ArrayList<>();
    int size = slot.events().size();
    int index = slot.find(prefix, nextIndex);
    for (boolean goesOn = true; goesOn && index < size; index = slot.find(prefix, index + 1)) {
      E event = slot.events().get(index).event();
      part.add(event);
      goesOn = hasRoom.test(event);
    }
    nextIndex = index < size ? index : 0;
    return part.isEmpty() ? null : new Update.Events<>(slot.slot(), part);
  }

  /** Returns whether the slot of the last part has further events. */
  public boolean isWithinSlot() {
    return nextIndex > 0;
  }

  @Override
  public void close() {
    nextIndex = 0;
    ring.close(cursor);
  }
}
