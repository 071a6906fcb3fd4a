package io.github.multipaxos.coordination;

import io.github.multipaxos.client.logic.ClientClock;
import io.github.multipaxos.client.logic.Serial;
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

  private static final Duration AGAIN = Duration.ofMillis(50);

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
   * @param callbacks completes the future
   */
  CompletableFuture<Optional<Permit>> acquire(
      Request template, Duration timeout, Executor callbacks) {
    return new Wish(template, timeout, callbacks, false).begin();
  }

  /** Asks for a permit in as many sessions as it takes. The future completes in a serial task. */
  CompletableFuture<Optional<Permit>> insist(Request template, Duration timeout) {
    return new Wish(template, timeout, Runnable::run, true).begin();
  }

  /** One call for a permit, which may take several acquisitions. */
  final class Wish {
    final CompletableFuture<Optional<Permit>> result = new CompletableFuture<>();
    final Executor callbacks;

    /** Whether it goes on after it has lost its place in the queue. */
    final boolean insists;

    private final Request template;
    private final Duration limit;
    private final boolean waits;
    private final long beganNanos = calls.nanos();

    private Wish(Request template, Duration timeout, Executor callbacks, boolean insists) {
      this.template = template;
      this.waits = !timeout.isZero() && !timeout.isNegative();
      this.limit = waits ? timeout : calls.timeout();
      this.callbacks = callbacks;
      this.insists = insists;
    }

    private CompletableFuture<Optional<Permit>> begin() {
      calls.serial().execute(this::ask);
      return result;
    }

    private Duration left() {
      return limit.compareTo(ClientClock.FOREVER) < 0
          ? limit.minusNanos(calls.nanos() - beganNanos)
          : limit;
    }

    private void ask() {
      Request request =
          template.toBuilder()
              .setAcquire(
                  template.getAcquire().toBuilder().setAcquisition(++lastId).setWaits(waits))
              .build();
      new Acquisition(calls, holdings.get(), request, this).begin(left());
    }

    /** Begins another acquisition, if there is time left. */
    void askAgain() {
      calls.after(
          AGAIN,
          () -> {
            if (left().isNegative()) {
              Serial.handOver(callbacks, () -> result.complete(Optional.empty()));
            } else if (!result.isDone()) {
              ask();
            }
          });
    }
  }
}
