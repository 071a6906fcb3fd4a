package io.github.multipaxos.host.warning;

import io.github.multipaxos.node.base.StartProgress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the warnings of a {@code PaxosHost}, which this package does not know. A public method of
 * the host would become part of the API, so its class registers this access when it is initialized.
 */
public abstract class HostAccess {

  private static volatile @Nullable HostAccess registered;

  protected HostAccess() {}

  public static void register(HostAccess access) {
    registered = access;
  }

  public static HostAccess get() {
    return Objects.requireNonNull(registered, "no host has been created");
  }

  /** Returns the warnings whose texts {@code PaxosHost.warnings()} returns. */
  public abstract List<HostWarning> warningsOf(Object host);

  /** Returns the groups whose start is under way, by name. */
  public abstract SortedMap<String, StartProgress> startsOf(Object host);

  /** Tells a listener of each start of a group, and with an empty value when a group is gone. */
  public abstract void onStart(Object host, BiConsumer<String, Optional<StartProgress>> listener);

  /**
   * Keeps the host from being ready until the result is run. For whoever opens the status port
   * before the groups and the other ports.
   */
  public abstract Runnable holdReadiness(Object host);

  /** Returns whether somebody {@linkplain #holdReadiness holds the readiness} of the host. */
  public abstract boolean isHeld(Object host);

  /** Waits until the host has closed, which it does by itself after a failure. */
  public abstract void awaitClosed(Object host) throws InterruptedException;

  /** Returns what the node of a group reports with the code {@code NOT_JOINED}. */
  public abstract Optional<HostWarning> obstacleOf(Object host, String group);
}
