package io.github.multipaxos.wrapper;

import java.util.Set;

/** Derives the version of hashes from the names of a codec, for the node and for its wrappers. */
public final class CodecNames {

  /**
   * Begins the names that say what stored bytes mean. Releases of the library before level 9 have
   * none.
   */
  public static final String MEANING = "meaning";

  private CodecNames() {}

  /** Returns a hash that is the same in every release of the library. */
  public static int versionOf(Set<String> names) {
    return names.stream().filter(it -> !it.startsWith(MEANING)).mapToInt(String::hashCode).sum();
  }
}
