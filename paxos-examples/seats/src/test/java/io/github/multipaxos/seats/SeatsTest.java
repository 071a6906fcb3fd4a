package io.github.multipaxos.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Timers;
import io.github.multipaxos.codec.CborSnapshots;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full") // only -Pfull tests this module
class SeatsTest {

  private final Seats seats = new Seats();

  @Test
  void aHoldExpiresAfterARestoreAndABookingDoesNot() throws IOException {
    seats.apply(new Seats.Hold(1, "Ada", 5), at(0));
    seats.apply(new Seats.Hold(2, "Bob", 5), at(0));
    seats.apply(new Seats.Book(2, "Bob"), at(0));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    seats.snapshot().writeTo(bytes);
    Seats restored = new Seats();
    restored.restore(new ByteArrayInputStream(bytes.toByteArray()));

    restored.onTime(at(5000));

    assertThat(restored.apply(new Seats.Hold(1, "Eve", 5), at(5000))).isEqualTo(new Reply.Done());
    assertThat(restored.apply(new Seats.Hold(2, "Eve", 5), at(5000)))
        .isInstanceOf(Reply.Conflict.class);
  }

  record State(TreeMap<Long, Change.Seat> taken, Change.Job job) {}

  /** The example of commit e21705e9 converts it, so its backups are the way for such data. */
  @Test
  void refusesASnapshotThatBeginsWithTheTimers() throws IOException {
    Timers<Long> holds = new Timers<>();
    holds.schedule(1L, 5000);
    Change.Seat seat = new Change.Seat(1, Change.Status.HELD, "Ada", 5000);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    holds.snapshot(Codec.longs()).writeTo(bytes);
    CborSnapshots.of(State.class)
        .capture(new State(new TreeMap<>(Map.of(1L, seat)), new Change.Job(9, 2, 1)))
        .writeTo(bytes);

    assertThatThrownBy(() -> seats.restore(new ByteArrayInputStream(bytes.toByteArray())))
        .isInstanceOf(IOException.class);
  }

  @Test
  void refusesTheReportOfAnEarlierLeader() {
    seats.apply(new Seats.Report(9, 2), at(0));

    assertThat(seats.apply(new Seats.Report(4, 1), at(0))).isInstanceOf(Reply.Conflict.class);
  }

  @Test
  void pagesThroughTheBookedSeatsOnly() {
    for (long seat = 24; seat >= 1; seat--) {
      seats.apply(new Seats.Hold(seat, "Ada", 5), at(0));
      if (seat % 2 == 0) {
        seats.apply(new Seats.Book(seat, "Ada"), at(0));
      }
    }

    assertThat(seats.query(new Seats.Bookings(0), at(0)))
        .isEqualTo(booked(2, 4, 6, 8, 10, 12, 14, 16, 18, 20));
    assertThat(seats.query(new Seats.Bookings(20), at(0))).isEqualTo(booked(22, 24));
    assertThat(seats.query(new Seats.Bookings(24), at(0))).isEqualTo(booked());
  }

  private static Reply booked(long... numbers) {
    return new Reply.Hall(
        LongStream.of(numbers)
            .<Change>mapToObj(it -> new Change.Seat(it, Change.Status.BOOKED, "Ada", 0))
            .toList());
  }

  private static Moment at(long millis) {
    return new Moment(1, millis, 1);
  }
}
