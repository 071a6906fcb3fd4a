package io.github.multipaxos.model;

import java.util.regex.Pattern;

/**
 * The name of a cluster. Nodes with different cluster names do not connect to each other, and a
 * node refuses to open a data directory that was created with another cluster name.
 *
 * @param name 1 to 64 letters, digits, dots, dashes or underscores
 */
public record ClusterId(String name) {

  private static final Pattern VALID = Pattern.compile("[A-Za-z0-9._-]{1,64}");

  /** Checks the name. */
  public ClusterId {
    if (!VALID.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "cluster name must have 1 to 64 letters, digits, dots, dashes or underscores, was '"
              + name
              + "'");
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
