package io.github.multipaxos.host.options;

import io.github.multipaxos.model.ClusterId;
import java.util.regex.Pattern;

/** Checks that the name of a group can be a directory on every system, and part of a cluster's. */
public final class GroupNames {

  public static final String MAIN = "main";
  public static final int MAX_GROUPS = 1024;

  private static final int MAX_CLUSTER_NAME = 64;
  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?");
  private static final Pattern DEVICE =
      Pattern.compile("(?i)(con|prn|aux|nul|com[0-9]|lpt[0-9])(\\..*)?");

  private GroupNames() {}

  public static void check(ClusterId cluster, String name) {
    if (name == null) {
      throw new IllegalArgumentException("a group needs a name, which is missing or null");
    }
    if (name.equals(MAIN)) {
      return;
    }
    int room = MAX_CLUSTER_NAME - cluster.name().length() - 1;
    if (name.length() > room) {
      throw refusal(
          name,
          "with the cluster '" + cluster + "', use at most " + Math.max(0, room) + " characters");
    } else if (!VALID.matcher(name).matches()) {
      throw refusal(
          name, "use ASCII letters and digits, and between them dots, dashes or underscores");
    } else if (DEVICE.matcher(name).matches()) {
      throw refusal(name, "Windows has no directory of this name; choose another");
    }
    requireSameCase(name, MAIN);
  }

  /** Some file systems would give both groups one directory. */
  public static void requireSameCase(String name, String other) {
    if (name.equalsIgnoreCase(other) && !name.equals(other)) {
      throw refusal(
          name,
          "it differs from the group '"
              + other
              + "' only in letter case; use that name, or another");
    }
  }

  private static IllegalArgumentException refusal(String name, String why) {
    return new IllegalArgumentException(
        "a group cannot have the name '" + name.replaceAll("\\p{Cc}", "?") + "': " + why);
  }
}
