package io.github.multipaxos.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full") // only -Pfull builds this module
class SeatsTest {

  private final Seats seats = new Seats();

  @Test
  void aHoldExpiresAfterARestoreAndABookingDoesNot() throws IOException {
    seats.apply(new Command.Hold(1, "Ada", 5), at(0));
    seats.apply(new Command.Hold(2, "Bob", 5), at(0));
    seats.apply(new Command.Book(2, "Bob"), at(0));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    seats.snapshot().writeTo(bytes);
    Seats restored = new Seats();
    restored.restore(new ByteArrayInputStream(bytes.toByteArray()));

    restored.onTime(at(5000));

    assertThat(restored.apply(new Command.Hold(1, "Eve", 5), at(5000))).isEqualTo(new Reply.Done());
    assertThat(restored.apply(new Command.Hold(2, "Eve", 5), at(5000)))
        .isInstanceOf(Reply.Conflict.class);
  }

  @Test
  void refusesTheReportOfAnEarlierLeader() {
    seats.apply(new Command.Report(9, 2), at(0));

    assertThat(seats.apply(new Command.Report(4, 1), at(0))).isInstanceOf(Reply.Conflict.class);
  }

  private static Moment at(long millis) {
    return new Moment(1, millis, 1);
  }
}
