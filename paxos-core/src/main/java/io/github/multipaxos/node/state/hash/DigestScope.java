package io.github.multipaxos.node.state.hash;

import java.util.Set;

/**
 * Says how a replica adapts its digest, so that it is comparable with that of other releases (rule
 * RL4).
 *
 * @param versionShift is added to the version of this release's digest
 * @param leftOut the stored names of the components that do not count
 */
public record DigestScope(int versionShift, Set<String> leftOut) {

  /** The digest of the whole state, with the version of this release. */
  public static final DigestScope OWN = new DigestScope(0, Set.of());
}
