package io.github.multipaxos.client.logic;

import java.util.concurrent.atomic.AtomicLong;

/**
 * What the parts of one client share.
 *
 * @param <C> the type of commands and queries
 * @param <R> the result type
 * @param <E> the event type
 * @param link reaches the members
 * @param clock tells the time
 * @param attempts repeats calls
 * @param serial runs everything that changes the state of the client
 * @param seenSlot the highest slot of any answer or update
 * @param undeliveredBytes the size of the updates that wait for subscribers
 */
record Context<C, R, E>(
    Link<C, R, E> link,
    ClientClock clock,
    Attempts attempts,
    Serial serial,
    AtomicLong seenSlot,
    AtomicLong undeliveredBytes) {

  void onSeen(long slot) {
    if (slot > seenSlot.get()) {
      seenSlot.accumulateAndGet(slot, Math::max);
    }
  }
}
