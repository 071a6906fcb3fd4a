package io.github.multipaxos.node.identity;

import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/**
 * An operator's permission to found a cluster, which is given by creating a file (rule N16). The
 * file is deleted before it has any effect, so the permission ends with the process, and a later
 * start on empty directories cannot find it again. Thread-safe.
 */
public final class FoundingPermit {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** An older file may have been left under a mount point, or have come with an image. */
  private static final Duration VALIDITY = Duration.ofHours(1);

  private final Path file;
  private final String subject;
  private final BooleanSupplier isWaived;
  private boolean isTaken;
  private Optional<String> failure = Optional.empty();

  /**
   * Creates the permit that a file gives.
   *
   * @param subject what it lets the member found, such as {@code cluster}
   * @param isWaived whether other data beside the file shows that its volume has not been lost
   */
  public FoundingPermit(Path file, String subject, BooleanSupplier isWaived) {
    this.file = file.toAbsolutePath();
    this.subject = subject;
    this.isWaived = isWaived;
  }

  /**
   * Returns whether the address of a member is {@code localhost} or a literal loopback address. No
   * name is resolved, because Debian resolves a machine's own name to a loopback address.
   */
  public static boolean isLoopback(Member member) {
    String host = member.host();
    if (!host.contains(":")) {
      return host.matches("(?i)localhost|127(\\.[0-9]{1,3}){3}");
    }
    try {
      return InetAddress.getByName("[" + host + "]").isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }

  /** Returns what the operator must do for the permit; empty if it is there. Deletes nothing. */
  public synchronized Optional<String> whyMissing() {
    if (isTaken || isWaived.getAsBoolean()) {
      return Optional.empty();
    } else if (isRecent()) {
      return failure;
    }
    return Optional.of(
        ("%s holds no data. If the cluster has run before, stop this member, and check the path and"
                + " that the volume is mounted; if all data is lost, see 'paxos restore --help'. Only"
                + " for a new %s, create the empty file %s on one member, where it counts for an hour")
            .formatted(file.getParent(), subject, file));
  }

  private boolean isRecent() {
    try {
      Instant created = Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS).toInstant();
      return Duration.between(created, Instant.now()).abs().compareTo(VALIDITY) < 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Deletes the file if it exists. Returns whether this process may found a cluster. */
  public synchronized boolean take() {
    try {
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        boolean isRecent = isRecent();
        Files.delete(file);
        isTaken |= isRecent;
        LOG.info(
            "has deleted the permission to found a cluster file={} expired={}", file, !isRecent);
      }
      failure = Optional.empty();
    } catch (IOException e) {
      failure =
          Optional.of(
              ("%s founds no cluster, because this member cannot delete it (%s). Replace it by an"
                      + " empty file that the member may delete, and do not mount it")
                  .formatted(file, e));
    }
    return isTaken || isWaived.getAsBoolean();
  }
}
