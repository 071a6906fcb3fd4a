package io.github.multipaxos.system.compatibility;

import java.nio.file.Path;

/** Finds the servers of an earlier release, which {@code .ci/upgrade-from} builds. */
public final class EarlierRelease {

  /** The system property that names their directory. Upgrades are tested only if it is set. */
  public static final String PROPERTY = "earlier.release";

  private EarlierRelease() {}

  /** Returns the jar of a server, such as {@code kv-server}. */
  public static Path jar(String server) {
    return Path.of(System.getProperty(PROPERTY), server + ".jar");
  }
}
