package io.github.multipaxos.retry;

import org.jspecify.annotations.Nullable;

/**
 * Estimates how long operations take, and how much of that their own queueing causes (rule C10).
 * The windows of nodes and of clients use it. The owner makes all changes under one lock. Any
 * thread may read the estimates.
 *
 * <p>The <i>load</i> of an operation is the number that were in flight when it was sent, including
 * itself. One operation at a time, the <i>probe</i>, stands for the whole window.
 *
 * <p>The <i>base delay</i> is the part that a smaller window would not remove: that of links and
 * syncs. Any quicker operation lowers it. It rises only on evidence, because under overload all
 * recent delays include a queue, and a minimum over the last seconds would creep upwards. The
 * evidence is an operation that was alone, or two of which one had twice the load of the other and
 * was hardly slower. {@link #testBase} brings about such a pair.
 *
 * <p>The queue of many other callers would yield such a pair too. But a queue grows with each
 * operation, while a line or a disk becomes slower at once. So a pair raises the base delay no
 * higher than the delay after its last <i>jump</i>. A busy processor yields such pairs by chance,
 * so a higher base delay also takes effect only when no operation has been quicker for a moment.
 *
 * @param <P> the type of the operations
 */
public final class DelayEstimator<P> {

  private static final long UNKNOWN = Long.MAX_VALUE / 4;

  /** How often the base delay is tested under a steady overload, in case it has drifted. */
  private static final long RETEST_NANOS = 60_000_000_000L;

  /** How long the evidence for a higher base delay must last. */
  private static final long DOUBT_NANOS = 250_000_000;

  private volatile @Nullable P probe;
  private volatile int probeLoad;
  private long probeSentNanos;
  private volatile int maxLoad = Integer.MAX_VALUE;
  private volatile long baseNanos = UNKNOWN;
  private volatile long expectedNanos;
  private volatile long nanosEach;
  private volatile long progressNanos;

  /** The longest that an operation has waited in vain after it was sent, since the last success. */
  private volatile long tooShortNanos;

  /** The end of the last silence in which operations have timed out. */
  private volatile long outageNanos;

  // When a test was last asked for and last made, and the probe that led to it.
  private long askedNanos;
  private long testedNanos;
  private int testedLoad;
  private long testedDelayNanos;

  // The last probe that was answered.
  private int lastLoad = 1;
  private int lastSuccesses = 1;
  private long lastNanos;
  private long lastBaseNanos;
  private boolean hasTimedOut; // since then, so that a slow next probe is not taken for a pause

  // The operation with which later ones are compared. It stays while they resemble it, so that a
  // load that changes slowly yields evidence too.
  private int referenceLoad = 1;
  private long referenceNanos;

  // The base delay that the evidence supports, and since when it is above the one in effect.
  private long evidentNanos = UNKNOWN;
  private long doubtedNanos;

  private long previousNanos; // the delay of the last operation that was answered
  private long jumpNanos; // the last delay that was a quarter longer than the one before it

  /** Creates an estimator that has measured nothing. */
  public DelayEstimator(long nowNanos) {
    this.progressNanos = nowNanos - UNKNOWN;
    this.askedNanos = progressNanos;
    this.outageNanos = progressNanos;
  }

  /**
   * Returns whether an operation is to become the probe. The first of a batch takes as long as the
   * last but says nothing of its size, so one with a much higher load replaces it.
   *
   * @param isFull whether the operation has taken the last place of its window
   */
  public boolean wantsProbe(int load, boolean isFull) {
    return probe == null || load / 2 >= probeLoad || (isFull && load > probeLoad);
  }

  /** Makes an operation the probe. */
  public void beginProbe(P operation, int load, long sentNanos) {
    probe = operation;
    probeLoad = load;
    probeSentNanos = sentNanos;
  }

  public @Nullable P probe() {
    return probe;
  }

  public int probeLoad() {
    return probeLoad;
  }

  /** Returns the time since the last probe was sent, which is at least 1. */
  public long probeAgeNanos(long nowNanos) {
    return Math.max(1, nowNanos - probeSentNanos);
  }

  /**
   * Reports the success of an operation, and corrects the base delay.
   *
   * @param load how many operations may have queued before it, including itself
   * @param nanos its delay, less the part that the owner knows to be queueing
   */
  public void onAnswered(int load, long nanos, long nowNanos) {
    boolean wasInDoubt = isInDoubt();
    jumpNanos = nanos > previousNanos + previousNanos / 4 ? nanos : jumpNanos;
    previousNanos = nanos;
    long underLess = load < referenceLoad ? nanos : referenceNanos;
    long underMore = load < referenceLoad ? referenceNanos : nanos;
    boolean loadsDiffer = load / 2 >= referenceLoad || referenceLoad / 2 >= load;
    boolean isPair = loadsDiffer && underMore <= underLess + underLess / 8;
    if (isPair) {
      evidentNanos = Math.max(evidentNanos, Math.min(jumpNanos, Math.min(underLess, underMore)));
    } else if (nanos < evidentNanos - evidentNanos / 4 || nanos / 2 > evidentNanos) {
      evidentNanos = baseNanos; // the delay of a line would have been steady
    }
    evidentNanos = load <= 1 ? nanos : Math.min(evidentNanos, nanos);
    doubtedNanos = wasInDoubt ? doubtedNanos : nowNanos;
    // After a heavy load, one slow answer may be a stall. Two long ones have lasted already.
    if (!isInDoubt()
        || Math.max(load, referenceLoad) <= 1
        || (isPair && 2 * Math.min(underLess, underMore) > DOUBT_NANOS)
        || (wasInDoubt && nowNanos - doubtedNanos + 2 * evidentNanos > DOUBT_NANOS)) {
      baseNanos = evidentNanos;
    }
    if (loadsDiffer || Math.abs(nanos - referenceNanos) > referenceNanos / 8) {
      referenceLoad = load;
      referenceNanos = nanos;
    }
    onProgress(nowNanos);
    tooShortNanos = 0;
  }

  private boolean isInDoubt() {
    return evidentNanos > baseNanos + baseNanos / 8;
  }

  /**
   * Ends the probe. Call {@link #onAnswered} first if it has succeeded.
   *
   * @param successes how many operations have succeeded since it was sent; 0 if it has failed
   */
  public void endProbe(int successes, long nowNanos) {
    if (successes > 0 && !isTesting()) {
      long took = probeAgeNanos(nowNanos);
      // The better of two probes counts, because a pause or an election delays only one.
      // That holds for the base delay too, which one probe sets if it was alone.
      long least = Math.min(baseNanos, lastBaseNanos);
      long usual = Math.max(least, hasTimedOut ? took : Math.min(took, lastNanos));
      hasTimedOut = false;
      lastBaseNanos = baseNanos;
      expectedNanos = usual + Math.max(0, usual - baseNanos) / 2;
      nanosEach = Math.min(took / successes, lastNanos / lastSuccesses);
      lastSuccesses = successes;
      lastLoad = probeLoad;
      lastNanos = took;
    }
    probe = null;
    maxLoad = Integer.MAX_VALUE;
  }

  /** Reports a sign that the cluster works. */
  public void onProgress(long nowNanos) {
    if (tooShortNanos > 0 && isSilent(nowNanos)) {
      outageNanos = nowNanos;
    }
    progressNanos = nowNanos;
  }

  private boolean isSilent(long nowNanos) {
    return silenceNanos(nowNanos) >= Shedding.CALM_NANOS + expectedNanos;
  }

  /**
   * Reports that an operation has timed out so long after it was sent. A queue sends its oldest
   * operation first, so without this correction each next one would also be sent too late.
   */
  public void onTimedOut(long tookNanos, long nowNanos) {
    tooShortNanos = Math.max(tooShortNanos, tookNanos);
    expectedNanos = Math.max(expectedNanos, lastNanos);
    hasTimedOut = !isSilent(nowNanos); // an outage says nothing about the delay after it
  }

  /**
   * Gives the next probe a third of the last one's load. The owner calls this after each probe
   * whose delay above the base delay keeps its window from growing. A test holds up the operations
   * that wait, so it is made only if a jump could explain the delay, and is not repeated while
   * these calls go on with much the same delay and load.
   */
  public void testBase(long nowNanos) {
    if (nowNanos - askedNanos > Shedding.CALM_NANOS + 4 * lastNanos) { // the first of a series
      testedNanos = nowNanos;
      testedDelayNanos = 0;
    } else if (nowNanos - testedNanos > RETEST_NANOS) {
      jumpNanos = lastNanos;
      testedDelayNanos = 0;
    }
    boolean hasChanged = lastNanos > testedDelayNanos * 3 / 2 || testedLoad > lastLoad * 3 / 2;
    // The tests of several nodes change each other's delay and load, so each keeps a distance.
    boolean isDue = testedDelayNanos == 0 || nowNanos - testedNanos > 2 * Shedding.CALM_NANOS;
    if (isDue && hasChanged && jumpNanos >= lastNanos / 2) {
      testedNanos = nowNanos;
      testedLoad = lastLoad;
      testedDelayNanos = lastNanos;
      maxLoad = Math.max(1, lastLoad / 3);
    }
    askedNanos = nowNanos;
  }

  public boolean isTesting() {
    return maxLoad < Integer.MAX_VALUE;
  }

  /** Returns how many operations may be in flight, whatever the window allows. */
  public int maxLoad() {
    return maxLoad;
  }

  /** Forgets the queueing of a load that has ended. The base delay stays. */
  public void onIdle() {
    lastNanos = 0;
    expectedNanos = 0;
    maxLoad = Integer.MAX_VALUE;
  }

  /** Returns the base delay, or 0 before the first measurement. */
  public long baseNanos() {
    return baseNanos == UNKNOWN ? 0 : baseNanos;
  }

  /** Returns the delay of the last operation that was answered. */
  public long previousNanos() {
    return previousNanos;
  }

  /** Returns how long an operation takes under the present load, with a margin. */
  public long expectedNanos() {
    return expectedNanos;
  }

  /** Returns how much of its timeout an operation that has waited must have left to be sent. */
  public long neededNanos(long timeoutNanos) {
    return Math.max(expectedNanos, Math.min(2 * tooShortNanos, timeoutNanos / 2));
  }

  /** Returns how long an operation waits for a place behind so many others. */
  double waitNanos(int ahead) {
    return (double) ahead * nanosEach;
  }

  /** Returns the time since the last sign that the cluster works. */
  public long silenceNanos(long nowNanos) {
    return nowNanos - progressNanos;
  }

  /**
   * Returns whether the cluster has worked lately, as an operation with this timeout sees it. Only
   * then is a long queue an overload; otherwise there may be no quorum.
   */
  public boolean isServing(long timeoutNanos, long nowNanos) {
    // After a timeout, neededNanos() drops operations halfway through theirs.
    long patience = tooShortNanos > 0 ? timeoutNanos / 2 : timeoutNanos;
    return silenceNanos(nowNanos) < patience
        && !isSilent(nowNanos)
        && nowNanos - outageNanos > Shedding.CALM_NANOS; // what waits now has waited in the outage
  }
}
