package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.wrapper.TableValues;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Says how a replica adapts its digest, so that it is comparable with that of other releases (rule
 * RL4).
 *
 * @param versionShift is added to the version of this release's digest
 * @param leftOut the stored names of the tables whose rows do not count as a whole
 * @param kept for some of these, the id of each component that counts all the same, by its position
 */
public record DigestScope(
    int versionShift, Set<String> leftOut, Map<String, Map<Integer, Integer>> kept) {

  /** The digest of the whole state, with the version of this release. */
  public static final DigestScope OWN = new DigestScope(0, Set.of(), Map.of());

  /** Returns whether a component of a table's rows counts. */
  public boolean covers(String table, int position) {
    return !leftOut.contains(table) || kept.getOrDefault(table, Map.of()).containsKey(position);
  }

  /** Returns the digest in this scope of a state with these values. An empty table adds nothing. */
  long adapt(long whole, List<TableValues> tables) {
    long digest = whole;
    for (TableValues values : tables) {
      digest -= leftOut.contains(values.table()) ? values.sum() : 0;
      for (var part : kept.getOrDefault(values.table(), Map.of()).entrySet()) {
        digest += (RollingHash.mix(part.getValue()) | 1) * values.sumAt(part.getKey());
      }
    }
    return digest;
  }
}
