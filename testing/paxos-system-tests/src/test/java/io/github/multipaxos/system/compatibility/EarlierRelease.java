package io.github.multipaxos.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** Finds the servers of an earlier release, which {@code .ci/upgrade-from} builds. */
public final class EarlierRelease {

  /** The system property that names their directory. Upgrades are tested only if it is set. */
  public static final String PROPERTY = "earlier.release";

  /** What the status says of a cluster that the earlier release has finalized. */
  public static final String FINALIZED = "uses level 14 ";

  /** What it says of one that the earlier release has founded with {@code upgrade-delay=0}. */
  public static final String NOT_FINALIZED = "uses level 1 ";

  private EarlierRelease() {}

  /**
   * Checks the status of an upgraded member of a cluster that was not finalized. It waits, unless a
   * member of this release has led, which an election on a busy machine can cause at any time.
   */
  public static void assertWaitsOrIsRaised(String status) {
    if (!status.contains(FINALIZED)) {
      assertThat(status).contains("is not ready", "paxos members upgrade");
    }
  }

  /** Returns the jar of a server, such as {@code kv-server}. */
  public static Path jar(String server) {
    return Path.of(System.getProperty(PROPERTY), server + ".jar");
  }
}
