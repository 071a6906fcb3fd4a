package io.github.multipaxos.coordination;

import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.coordination.proto.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Begins the acquisitions of one {@link Coordination}. Thread-safe. */
final class Permits {

  private static final String THIS_PROCESS = ProcessHandle.current().pid() + "@" + hostName();

  private final Calls calls;
  private final Holdings.Current holdings;
  private long lastId;

  Permits(Calls calls, Holdings.Current holdings) {
    this.calls = calls;
    this.holdings = holdings;
  }

  /** Does not ask InetAddress, which waits for the name service. */
  private static String hostName() {
    String name;
    try {
      name = Files.readString(Path.of("/proc/sys/kernel/hostname"));
    } catch (IOException | RuntimeException e) {
      name = System.getenv().getOrDefault("HOSTNAME", System.getenv("COMPUTERNAME"));
    }
    String plain = Objects.requireNonNullElse(name, "unknown").replaceAll("[^\\w.-]", "");
    return plain.substring(0, Math.min(plain.length(), 200));
  }

  /** Returns the request that all acquisitions of a name are made from. */
  static Request template(String name, int permits) {
    return Calls.checked(
        Calls.request(name)
            .setAcquire(Request.Acquire.newBuilder().setPermits(permits).setOwner(THIS_PROCESS)));
  }

  static Request withOwner(Request template, String owner) {
    return with(template, template.getAcquire().toBuilder().setOwner(owner));
  }

  static Request withLockDelay(Request template, Duration delay) {
    return with(
        template, template.getAcquire().toBuilder().setLockDelayMillis(Calls.millis(delay)));
  }

  static Request with(Request template, Request.Acquire.Builder acquire) {
    return Calls.checked(template.toBuilder().setAcquire(acquire));
  }

  CompletableFuture<Optional<Permit>> acquire(Request template, Duration timeout) {
    return acquire(template, timeout, calls.callbacks());
  }

  /**
   * Asks for a permit.
   *
   * @param callbacks completes the future, and those of the permit
   */
  CompletableFuture<Optional<Permit>> acquire(
      Request template, Duration timeout, Executor callbacks) {
    boolean waits = !timeout.isZero() && !timeout.isNegative();
    long began = calls.nanos();
    CompletableFuture<Optional<Permit>> result = new CompletableFuture<>();
    calls
        .serial()
        .execute(
            () -> {
              Request request =
                  template.toBuilder()
                      .setAcquire(
                          template.getAcquire().toBuilder()
                              .setAcquisition(++lastId)
                              .setWaits(waits))
                      .build();
              Duration limit = waits ? timeout : calls.timeout();
              new Acquisition(calls, holdings.get(), request, result, callbacks)
                  .begin(
                      limit.compareTo(ClientClock.FOREVER) < 0
                          ? limit.minusNanos(calls.nanos() - began)
                          : limit);
            });
    return result;
  }
}
