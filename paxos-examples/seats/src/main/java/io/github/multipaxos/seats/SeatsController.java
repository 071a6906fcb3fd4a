package io.github.multipaxos.seats;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.CallOptions;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.watch.Update;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.CrossOrigin;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The HTTP interface. Every instance serves all of it; the starter answers for failures. */
@RestController
@CrossOrigin("${seats.page}")
class SeatsController {

  private static final Duration KEY_RETENTION = Duration.ofDays(1);

  private final PaxosClient<Seats.Request, Reply, Change> client;
  private final PaxosNode<?, ?> node;

  SeatsController(PaxosClient<Seats.Request, Reply, Change> client, PaxosNode<?, ?> node) {
    this.client = client;
    this.node = node;
  }

  @GetMapping("/seats")
  CompletableFuture<Answer<Reply.Hall>> seats() {
    return client.call(
        new Seats.Show(), CallOptions.defaults().withTimeout(client.options().timeout()));
  }

  /** A page of the booked seats. The number of its last seat is {@code after} for the next page. */
  @GetMapping("/bookings")
  CompletableFuture<List<Change.Seat>> bookings(@RequestParam(defaultValue = "0") long after) {
    return client.call(new Seats.Bookings(after)).thenApply(Reply.Hall::seats);
  }

  /** The changes after the slot of an answer of {@link #seats}. The stream ends after a gap. */
  @GetMapping(path = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  Flow.Publisher<Update<Change>> events(@RequestParam long after) {
    return client.watch("", Math.max(0, after));
  }

  @PostMapping("/seats/{seat}/hold")
  CompletableFuture<ResponseEntity<Reply>> hold(
      @PathVariable long seat,
      @RequestParam String person,
      @RequestParam(defaultValue = "10") int seconds,
      @RequestHeader("Idempotency-Key") Optional<String> key) {
    return call(key, new Seats.Hold(seat, person, seconds));
  }

  @PostMapping("/seats/{seat}/book")
  CompletableFuture<ResponseEntity<Reply>> book(
      @PathVariable long seat,
      @RequestParam String person,
      @RequestHeader("Idempotency-Key") Optional<String> key) {
    return call(key, new Seats.Book(seat, person));
  }

  /** A request that repeats a key gets the first answer, from whichever instance. */
  private CompletableFuture<ResponseEntity<Reply>> call(
      Optional<String> key, Command<Seats, Reply> command) {
    var reply =
        key.isPresent()
            ? client.call(command, CallOptions.defaults().withKey(key.get(), KEY_RETENTION))
            : client.call(command);
    return reply.thenApply(
        it -> ResponseEntity.status(it instanceof Reply.Done ? 200 : 409).body(it));
  }

  @GetMapping("/instance")
  Map<String, Object> instance() {
    NodeDetails details = node.details();
    return Map.of("isLeader", details.role() == Role.LEADER, "isReady", details.health().isReady());
  }
}
