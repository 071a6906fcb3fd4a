package io.github.multipaxos.client.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.multipaxos.client.proto.Wire;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * Derives the keys that the log gets from those that a client sends, so that a session does not
 * exist for another principal or in another cluster. All members of all releases must agree on this
 * function. One for each connection; not thread-safe.
 */
final class SessionKeys {

  private final String principal;
  private boolean isCached;
  private long cachedId;
  private long cachedKey;
  private long derived;

  SessionKeys(String principal) {
    this.principal = principal;
  }

  long of(Wire.Cluster cluster, Wire.Request request) {
    // A session that was opened before the cluster drew its id must survive that.
    long id =
        request.getClusterId() == 0 || cluster.getId() == 0
            ? request.getClusterId()
            : cluster.getId();
    if (!isCached || id != cachedId || request.getKey() != cachedKey) {
      isCached = true;
      cachedId = id;
      cachedKey = request.getKey();
      derived = derive(cluster.getName(), id, principal, cachedKey);
    }
    return derived;
  }

  static long derive(String cluster, long clusterId, String principal, long key) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(clusterId).putLong(key).array());
      // The name of a cluster has no slash.
      return ByteBuffer.wrap(digest.digest((cluster + "/" + principal).getBytes(UTF_8))).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
