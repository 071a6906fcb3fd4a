package io.github.multipaxos.operations;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the path of a request names.
 *
 * @param routes the node, the host, or one of its groups; empty if there is no such group
 * @param path the rest of the path; empty for a group's name without a final slash
 * @param problem why there are no routes
 */
record Target(Optional<Routes> routes, String path, String problem) {

  private static final Pattern OF_GROUP = Pattern.compile("(?s)/groups/([^/]+)(.*)");

  static Target of(Routes root, String path) {
    Matcher parts = OF_GROUP.matcher(path);
    if (!parts.matches()) {
      return new Target(Optional.of(root), path, "");
    }
    Optional<Routes> group = root.group(parts.group(1));
    return new Target(
        group, parts.group(2), group.isPresent() ? "" : root.whyNoGroup(parts.group(1)));
  }
}
