package io.github.multipaxos.node.peers;

import io.github.multipaxos.message.Relayed;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.NodeId;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * What a member tells a peer so that both can measure their delays (rule K4).
 *
 * <p>An echo is the body of an {@link Extension}.
 *
 * <p>Its bytes are the format 1, a byte of flags, and six big-endian numbers of eight bytes in the
 * order of the components. One byte with the {@link Lag} follows, and then the {@link Progress} as
 * two such numbers, a byte that is 1 or 0, and a third number. The possible rate follows as a
 * {@code double}, and the id of the release as an {@code int}. 6a99f207 writes no such id, and
 * leaves out a rate of 0. A reader ignores further bytes.
 *
 * @param sentNanos the sender's monotonic clock
 * @param peerBootId the boot of the receiver that {@code transit} is about
 * @param transit the recent mean, over the receiver's echoes, of the sender's clock at their
 *     arrival minus their {@code sentNanos}. It includes the difference of the two clocks, which
 *     cancels out in the sum of both directions
 * @param delay the sender's delay
 * @param progress the sender's progress; empty if it has none to report
 */
record Echo(
    long sentNanos,
    long peerBootId,
    OptionalLong transit,
    MemberDelay delay,
    Optional<Progress> progress) {

  private static final byte FORMAT = 1;
  private static final int BYTES = 2 + 6 * Long.BYTES;
  private static final int PROGRESS_BYTES = 3 * Long.BYTES + 1;
  private static final int HAS_TRANSIT = 1;
  private static final int HAS_VOTES = 2;
  private static final int IS_FIT = 4;

  /** A longer delay is taken for an error. Sums of shorter ones cannot overflow. */
  static final long MAX_NANOS = TimeUnit.DAYS.toNanos(365);

  /** Creates an echo that reports no progress. */
  Echo(long sentNanos, long peerBootId, OptionalLong transit, MemberDelay delay) {
    this(sentNanos, peerBootId, transit, delay, Optional.empty());
  }

  /** Returns the message for a peer. */
  Relayed toMessage(NodeId self, long bootId) {
    int flags =
        (transit.isPresent() ? HAS_TRANSIT : 0)
            | (delay.votes().isPresent() ? HAS_VOTES : 0)
            | (delay.isFit() ? IS_FIT : 0);
    int progressBytes = progress.isPresent() ? PROGRESS_BYTES + Double.BYTES + Integer.BYTES : 0;
    byte[] bytes = new byte[BYTES + 1 + progressBytes];
    ByteBuffer out = ByteBuffer.wrap(bytes);
    out.put(FORMAT)
        .put((byte) flags)
        .putLong(sentNanos)
        .putLong(peerBootId)
        .putLong(transit.orElse(0))
        .putLong(delay.lateness())
        .putLong(delay.sync())
        .putLong(delay.votes().orElse(0))
        .put(delay.lag().code());
    progress.ifPresent(
        it ->
            out.putLong(it.commands())
                .putLong(it.behindNanos())
                .put((byte) (it.hasCaughtUp() ? 1 : 0))
                .putLong(it.snapshotSlot())
                .putDouble(it.possibleRate())
                .putInt(it.release()));
    return new Extension(self, bootId, Extension.ECHO, Bytes.wrap(bytes)).envelope();
  }

  /** Reads an echo; empty if it has another format or impossible values. */
  static Optional<Echo> of(Bytes body) {
    ByteBuffer in = body.buffer();
    if (in.remaining() <= BYTES || in.get() != FORMAT) {
      return Optional.empty();
    }
    int flags = in.get();
    long sentNanos = in.getLong();
    long peerBootId = in.getLong();
    long transit = in.getLong();
    long lateness = in.getLong();
    long sync = in.getLong();
    long votes = in.getLong();
    if (!isPossible(lateness) || !isPossible(sync) || !isPossible(votes)) {
      return Optional.empty();
    }
    Lag lag = Lag.ofCode(Byte.toUnsignedInt(in.get()));
    MemberDelay delay =
        new MemberDelay(
            lateness, sync, ifSet(flags & HAS_VOTES, votes), (flags & IS_FIT) != 0, lag);
    return Optional.of(
        new Echo(
            sentNanos, peerBootId, ifSet(flags & HAS_TRANSIT, transit), delay, progressIn(in)));
  }

  private static Optional<Progress> progressIn(ByteBuffer in) {
    if (in.remaining() < PROGRESS_BYTES) {
      return Optional.empty();
    }
    return Optional.of(
            new Progress(
                in.getLong(),
                in.getLong(),
                in.get() != 0,
                in.getLong(),
                rateIn(in),
                in.remaining() < Integer.BYTES ? 0 : in.getInt()))
        .filter(it -> it.commands() >= 0 && it.behindNanos() >= 0 && it.snapshotSlot() >= 0);
  }

  private static double rateIn(ByteBuffer in) {
    double rate = in.remaining() < Double.BYTES ? 0 : in.getDouble();
    return rate > 0 && Double.isFinite(rate) ? rate : 0;
  }

  private static boolean isPossible(long nanos) {
    return nanos >= 0 && nanos <= MAX_NANOS;
  }

  private static OptionalLong ifSet(int flag, long value) {
    return flag == 0 ? OptionalLong.empty() : OptionalLong.of(value);
  }
}
