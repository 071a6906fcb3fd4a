package io.github.multipaxos.seats;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.CborSnapshots;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Keeps stored snapshots readable that have the timers before the record, instead of in it. A new
 * application needs no such class.
 */
final class TimersFirst {

  private TimersFirst() {}

  static InputStream converted(InputStream snapshot) throws IOException {
    byte[] bytes = snapshot.readAllBytes();
    InputStream in = new ByteArrayInputStream(bytes);
    if (bytes.length == 0 || bytes[0] != 0) { // timers begin with a zero, and a record never does
      return in;
    }
    Timers<Long> holds = new Timers<>();
    holds.restore(in, Codec.longs());
    CborSnapshots<Seats.State> snapshots = CborSnapshots.of(Seats.State.class);
    Seats.State rest = snapshots.restore(in);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    snapshots.capture(new Seats.State(rest.taken(), holds, rest.job())).writeTo(out);
    return new ByteArrayInputStream(out.toByteArray());
  }
}
