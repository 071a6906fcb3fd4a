package io.github.multipaxos.server;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * The file descriptor limit of the process and its usage before the server accepts clients. Every
 * client needs one descriptor. The limit on clients reserves enough descriptors for the log and the
 * peer connections.
 *
 * @param limit the maximum number of open descriptors
 * @param open the number of descriptors that are open now
 */
public record FileDescriptors(long limit, long open) {

  /** Descriptors reserved for log segments, snapshots, peers and clients that are being refused. */
  static final int RESERVE = 80;

  /** The limit on clients without {@code --max-clients}, if there are enough descriptors. */
  private static final int CLIENTS = 10_000;

  /** Reads the values from the operating system. Assumes no limit if it does not report one. */
  public static FileDescriptors ofThisProcess() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
        ? new FileDescriptors(
            system.getMaxFileDescriptorCount(), system.getOpenFileDescriptorCount())
        : new FileDescriptors(Long.MAX_VALUE, 0);
  }

  /**
   * Returns the maximum number of clients.
   *
   * @param wanted the value of {@code --max-clients}, or 0 if the option is not set
   * @throws IllegalArgumentException if the file descriptor limit is too low
   */
  public int maxClients(int wanted) {
    long most = limit - open - RESERVE;
    if (most < Math.max(1, wanted)) {
      throw new IllegalArgumentException(
          "the open file limit of "
              + limit
              + " leaves room for "
              + Math.max(0, most)
              + " clients"
              + (wanted == 0 ? "" : ", but --max-clients is " + wanted)
              + "; raise the limit, for example with ulimit -n "
              + (open + RESERVE + Math.max(wanted, CLIENTS)));
    }
    return wanted > 0 ? wanted : (int) Math.min(most, CLIENTS);
  }
}
