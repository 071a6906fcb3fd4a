package io.github.multipaxos.seats;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.Answer;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.watch.Update;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.CrossOrigin;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The HTTP interface. Every instance serves all of it; the starter answers for failures. */
@RestController
@CrossOrigin("${seats.page}")
class SeatsController {

  private final PaxosClient<Command, Reply, Change> client;
  private final PaxosNode<?, ?> node;

  SeatsController(PaxosClient<Command, Reply, Change> client, PaxosNode<?, ?> node) {
    this.client = client;
    this.node = node;
  }

  @GetMapping("/seats")
  CompletableFuture<Answer<Reply>> seats() {
    return client.query(new Command.Show());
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
      @RequestParam(defaultValue = "10") int seconds) {
    return exec(new Command.Hold(seat, person, seconds));
  }

  @PostMapping("/seats/{seat}/book")
  CompletableFuture<ResponseEntity<Reply>> book(
      @PathVariable long seat, @RequestParam String person) {
    return exec(new Command.Book(seat, person));
  }

  private CompletableFuture<ResponseEntity<Reply>> exec(Command command) {
    return client
        .exec(command)
        .thenApply(it -> ResponseEntity.status(it instanceof Reply.Done ? 200 : 409).body(it));
  }

  @GetMapping("/instance")
  Map<String, Object> instance() {
    NodeDetails details = node.details();
    return Map.of(
        "isLeader", details.status().role() == Role.LEADER, "isReady", details.health().isReady());
  }
}
