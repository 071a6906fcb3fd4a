package io.github.multipaxos.node.host;

import java.time.Duration;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Reports long pauses of the whole process, such as garbage collection pauses. Stalls of the
 * protocol thread alone are reported by {@link UserCodeWatch} instead.
 */
final class PauseAlarm {

  static final Duration THRESHOLD = Duration.ofSeconds(1);

  private final Consumer<String> log;
  private boolean hasChecked;
  private long lastCheckNanos;

  /**
   * Creates an alarm.
   *
   * @param log receives the warnings; must not block
   */
  PauseAlarm(Consumer<String> log) {
    this.log = log;
  }

  /**
   * Measures the time since the last call, and reports a pause if it was long. Called about ten
   * times a second.
   */
  void check(long nowNanos) {
    long passed = nowNanos - lastCheckNanos;
    boolean isPause = hasChecked && passed >= THRESHOLD.toNanos();
    hasChecked = true;
    lastCheckNanos = nowNanos;
    if (isPause) {
      log.accept(
          String.format(
              Locale.ROOT,
              "the process did not run for %.1f seconds; look for long garbage collections, a"
                  + " suspended machine, or too little CPU time",
              passed / 1e9));
    }
  }
}
