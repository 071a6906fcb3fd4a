package io.github.multipaxos.log.tool;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.model.ClusterConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the members of a cluster from the directory of a node that does not run. */
public final class StoredMembers {

  private StoredMembers() {}

  /**
   * Returns the newest members that the node knows; empty if it has seen nothing chosen. Reads the
   * whole directory, and changes nothing.
   *
   * @throws IOException if the directory cannot be read
   */
  public static Optional<ClusterConfiguration> in(Path directory) throws IOException {
    Survivor node = Survivor.read(new ReadOnlyDirectory(directory));
    boolean isKnown = node.state().chosenThrough() > 0 && node.hasBeenMember();
    return isKnown ? Optional.of(node.members()) : Optional.empty();
  }
}
