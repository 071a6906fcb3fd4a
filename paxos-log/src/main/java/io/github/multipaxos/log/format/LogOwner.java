package io.github.multipaxos.log.format;

import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The node and data directory to which a log belongs. This identity is mixed into every frame
 * checksum, so that a block of another log, or of an earlier log on the same disk, is never
 * mistaken for a block of this log.
 *
 * @param incarnation a random number drawn when the data directory was created
 */
public record LogOwner(ClusterId cluster, NodeId node, long incarnation) {

  /**
   * Returns a checksum of the cluster's name. The log salts its other checksums with this value.
   */
  public int clusterDigest() {
    CRC32C crc = new CRC32C();
    crc.update(cluster.name().getBytes(StandardCharsets.US_ASCII));
    return (int) crc.getValue();
  }
}
