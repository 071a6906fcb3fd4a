package io.github.multipaxos.seats;

import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Permit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.CrossOrigin;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Prints the tickets of the booked seats. The instances share one slow printer, for which their
 * output stands in, and a lock keeps two runs from mixing.
 *
 * <p>The lock guards only the printer. It would not keep a former holder from changing the seats,
 * unless {@link Seats} checked its token, as it does for the job.
 */
@RestController
@CrossOrigin("${seats.page}")
class TicketPrinter {

  private static final String LOST = "this instance has lost the printer";

  private final PaxosClient<Seats.Request, Reply, Change> client;
  private final Coordination locks;

  TicketPrinter(PaxosClient<Seats.Request, Reply, Change> client, Coordination locks) {
    this.client = client;
    this.locks = locks;
  }

  @PostMapping("/print")
  ResponseEntity<Reply> print() throws InterruptedException {
    Optional<Permit> acquired = locks.lock("printer").acquire(Duration.ZERO).join();
    if (acquired.isEmpty()) {
      return conflict("the printer is busy");
    }
    try (Permit permit = acquired.get()) {
      List<Change.Seat> page = client.call(new Seats.Bookings(0)).join().seats();
      while (!page.isEmpty()) {
        for (Change.Seat seat : page) {
          if (!permit.isValid()) { // a printer checks no token, so stop as soon as there is doubt
            return conflict(LOST);
          }
          System.out.println("Ticket for seat " + seat.seat());
          Thread.sleep(1000);
        }
        page = client.call(new Seats.Bookings(page.get(page.size() - 1).seat())).join().seats();
      }
      return permit.isValid() ? ResponseEntity.ok(new Reply.Done()) : conflict(LOST);
    }
  }

  private static ResponseEntity<Reply> conflict(String detail) {
    return ResponseEntity.status(409).body(new Reply.Conflict(detail));
  }
}
