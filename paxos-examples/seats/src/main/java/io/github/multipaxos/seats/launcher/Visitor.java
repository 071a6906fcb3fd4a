package io.github.multipaxos.seats.launcher;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Uses the example over HTTP, as the page does: to wait for the start, and for {@code --check}. */
final class Visitor {

  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final JsonMapper json = new JsonMapper();
  private final Instances instances;
  private final String page;

  /** Something that becomes true, and may fail until then. */
  private interface Step {
    boolean isDone() throws IOException, InterruptedException;
  }

  Visitor(Instances instances, String page) {
    this.instances = instances;
    this.page = page;
  }

  void awaitReady() throws IOException, InterruptedException {
    for (int id = 1; id <= Instances.COUNT; id++) {
      awaitReady(id);
    }
  }

  private void awaitReady(int id) throws IOException, InterruptedException {
    until(
        "instance " + id + " is ready",
        () -> {
          if (!instances.isRunning(id)) {
            throw new IllegalStateException(
                "instance " + id + " has ended:\n" + Files.readString(instances.log(id)));
          }
          return get(id, "/instance").path("isReady").asBoolean(false);
        });
  }

  void check() throws IOException, InterruptedException {
    until("the job runs", () -> changes(1).path(0).path("runs").asLong(0) > 0);
    JsonNode job = changes(1).path(0);
    int leader = job.path("instance").asInt(1);
    int other = leader % Instances.COUNT + 1;
    String seats = instances.origin(other) + "/seats/";
    until("Ada holds seat 1", () -> post(seats + "1/hold?person=Ada&seconds=600") == 200);
    until("Bob cannot hold it", () -> post(seats + "1/hold?person=Bob") == 409);
    until("there is no seat 41", () -> post(seats + "41/hold?person=Bob") == 400);
    long slot = get(other, "/seats").path("slot").asLong(0);
    until("Bob holds seat 2", () -> post(seats + "2/hold?person=Bob&seconds=1") == 200);
    until("the leader is killed", () -> post(page + "/instances/" + leader + "/kill") == 200);
    until("an event frees seat 2", () -> hasEvent(other, slot, "\"seat\":2,\"status\":\"FREE\""));
    until(
        "the job goes on with a higher token",
        () -> changes(other).path(0).path("token").asLong(0) > job.path("token").asLong(0));
    String key = UUID.randomUUID().toString();
    until("Ada books seat 1", () -> post(seats + "1/book?person=Ada", key) == 200);
    until("her ticket is printed", () -> post(instances.origin(other) + "/print") == 200);
    until("the instance restarts", () -> post(page + "/instances/" + leader + "/start") == 200);
    awaitReady(leader);
    until("it knows the booking", () -> isBooked(leader));
    String book = instances.origin(leader) + "/seats/1/book?person=";
    until("it repeats the answer for her key", () -> post(book + "Ada", key) == 200);
    until("it refuses that key for Bob", () -> post(book + "Bob", key) == 422);
    until("she cannot book again without it", () -> post(book + "Ada") == 409);
    until(
        "a page lists her seat", () -> get(leader, "/bookings").path(0).path("seat").asInt(0) == 1);
    until("the next page is empty", () -> get(leader, "/bookings?after=1").isEmpty());
    System.out.println("All checks have passed.");
  }

  private boolean isBooked(int id) throws IOException, InterruptedException {
    return changes(id).path(1).path("status").asString("").equals("BOOKED");
  }

  private JsonNode changes(int id) throws IOException, InterruptedException {
    return get(id, "/seats").path("value").path("changes");
  }

  /** Reads at most 20 lines, since the job keeps the stream going for ever. */
  private boolean hasEvent(int id, long after, String text)
      throws IOException, InterruptedException {
    HttpRequest request = request(instances.origin(id) + "/events?after=" + after).build();
    try (Stream<String> lines = http.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
      return lines.filter(it -> it.startsWith("data:")).limit(20).anyMatch(it -> it.contains(text));
    }
  }

  private JsonNode get(int id, String path) throws IOException, InterruptedException {
    HttpRequest request = request(instances.origin(id) + path).build();
    return json.readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
  }

  private int post(String address) throws IOException, InterruptedException {
    return post(request(address));
  }

  private int post(String address, String key) throws IOException, InterruptedException {
    return post(request(address).header("Idempotency-Key", key));
  }

  private int post(HttpRequest.Builder builder) throws IOException, InterruptedException {
    HttpRequest request = builder.POST(HttpRequest.BodyPublishers.noBody()).build();
    return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  private HttpRequest.Builder request(String address) {
    return HttpRequest.newBuilder(URI.create(address)).header("Origin", page).timeout(PATIENCE);
  }

  private static void until(String what, Step step) throws IOException, InterruptedException {
    String cause = "";
    for (long start = System.nanoTime(); System.nanoTime() - start < PATIENCE.toNanos(); ) {
      try {
        if (step.isDone()) {
          System.out.println("  " + what);
          return;
        }
      } catch (IOException e) {
        cause = "; the last failure was " + e;
      }
      Thread.sleep(200);
    }
    throw new IOException("waited three minutes until " + what + cause);
  }
}
