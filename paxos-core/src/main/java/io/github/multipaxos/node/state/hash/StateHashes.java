package io.github.multipaxos.node.state.hash;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.epoch.OrderComparison;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.wrapper.CodecNames;
import io.github.multipaxos.wrapper.MachineParts;
import io.github.multipaxos.wrapper.Sampler;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Computes the hashes that replicas compare, and their bases (rule L10). Each level keeps its form,
 * because the replay of an old log is checked against the hash that was stored with it.
 */
public final class StateHashes {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  /** Added to the version of results whose queues are hashed, which earlier releases leave out. */
  private static final int QUEUES_VERSION = 1_000_003;

  /** Spreads slots over all versions, so that none looks like the next version of a release. */
  private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;

  private final int wholeVersion;
  private final int resultVersion;
  private final int resultDetails;
  private final int firstDigestVersion;
  private final StateMachine<?, ?> machine;
  private final AppliedResults results;
  private final ResultHash wide;
  private final int wideVersion;
  private final @Nullable RequestShapes wideRequests;

  /** The types of results that are not compared in full, until a missing digest is reported. */
  private List<String> ignored;

  private int aliases;
  private boolean hasOrderChecks;
  private volatile boolean isSampled;

  /** Creates the hashes of a state machine, whose commands have these names. */
  public StateHashes(StateMachine<?, ?> machine, Set<String> commands) {
    int version = machine.digestVersion();
    ResultShape.Shape shape = shapeOf(machine, /* isWide= */ false);
    int hashing = shape.hasQueue() ? QUEUES_VERSION : 0;
    // A result of an unknown type may contain a command, and change with it. Sessions have added
    // the names of the results themselves.
    boolean hasSessions = version != machine.innermost().digestVersion();
    wholeVersion = hashing + version + (hasSessions ? 0 : CodecNames.versionOf(commands));
    resultVersion = 31 * shape.hash() + (shape.isOpen() ? wholeVersion : hashing + version);
    resultDetails = shape.details();
    firstDigestVersion = machine.digestOnlyVersion();
    this.machine = machine;
    var ofUntyped = new RequestShapes.Hashing(31 * resultDetails + resultVersion, shape.hasQueue());
    RequestShapes requests =
        Optional.ofNullable(MachineParts.inside(machine).results())
            .map(it -> new RequestShapes(machine.innermost(), it, ofUntyped))
            .orElse(null);
    results = new AppliedResults(ResultHash.VERSION, wholeVersion, shape.hasQueue(), requests);

    ResultShape.Shape all = shapeOf(machine, /* isWide= */ true);
    wideVersion = 31 * (31 * all.details() + all.hash()) + (all.isOpen() ? wholeVersion : version);
    var ofAll = new RequestShapes.Hashing(wideVersion, true);
    wideRequests =
        Optional.ofNullable(MachineParts.inside(machine).results())
            .map(it -> new RequestShapes(machine.innermost(), it, ofAll, /* isWide= */ true))
            .orElse(null);
    wide = ResultHash.wide(all.declared(), /* unwraps= */ wideRequests != null);
    ignored = Sampler.inside(machine).isPresent() ? List.of() : all.ignored();
  }

  private static ResultShape.Shape shapeOf(StateMachine<?, ?> machine, boolean isWide) {
    ResultShape.Shape outer = ResultShape.of(machine, isWide);
    return outer.isOpen() ? ResultShape.of(machine.innermost(), isWide) : outer;
  }

  public AppliedResults results() {
    return results;
  }

  /** Tells the names of the state, before the first {@link #use}. */
  public void onState(Set<String> names) {
    aliases = TypeGraph.aliasesIn(names);
  }

  /** Hashes the next results as a cluster with these versions does. */
  public void use(Versions used) {
    LevelRules rules = LevelRules.of(used);
    hasOrderChecks = rules.hasOrderChecks();
    if (rules.hashesOtherClasses()) {
      results.useWide(wide, wideRequests, wideVersion);
    } else if (rules.comparesSeparately() && results.knowsRequests()) {
      results.use(ResultHash.BY_REQUEST_VERSION, 31 * resultDetails + resultVersion);
    } else if (rules.hasReleaseChecks()) {
      results.use(ResultHash.SPARSE_VERSION, 31 * resultDetails + resultVersion);
    } else if (rules.hasStateChecks()) {
      results.use(ResultHash.SPARSE_VERSION, resultVersion);
    } else {
      results.use(ResultHash.VERSION, wholeVersion + aliases);
    }
  }

  /** Returns whether the digest covers an earlier state, which not every replica has hashed. */
  public boolean isSampled() {
    return isSampled;
  }

  /** Returns the part of a hash that needs no state machine. */
  public static StateHash ofCommands(long slot, long decrees, long skips) {
    return HashPart.COMMANDS.addTo(new StateHash(slot, 0, 0), 0, RollingHash.mix(decrees ^ skips));
  }

  /**
   * Keeps the lowest 29 bits of the version as they are. A replay tries many versions, and mixing
   * them would sometimes give another sample the basis of the awaited one.
   */
  private static long basisOfSample(int version) {
    return (long) version << 33;
  }

  /** Returns the version of a digest, which names its slot if it is a sample. */
  private int versionOf(long sampleSlot) {
    // The factor is odd, so near slots differ. The slot Sampler.PRESENT adds nothing.
    return machine.digestOnlyVersion() + (int) ((sampleSlot + 1) * GOLDEN_RATIO);
  }

  /** Returns whether the digest in a hash is the sample of this slot. */
  public boolean namesSample(StateHash hash, long sampleSlot) {
    long basis = basisOfSample(versionOf(sampleSlot));
    return HashPart.DIGEST.isComparable(
        hash, HashPart.DIGEST.addTo(ofCommands(hash.slot(), 0, 0), basis, 0));
  }

  /** Returns the hash of a state, from the hashes of its decrees and skips and from its digest. */
  public StateHash of(long slot, long decrees, long skips, Sampler.Digest sample) {
    return of(slot, decrees, skips, sample, DigestScope.OWN.versionShift());
  }

  StateHash of(long slot, long decrees, long skips, Sampler.Digest sample, int versionShift) {
    int digestVersion = versionOf(sample.slot());
    long digest = sample.content();
    isSampled = digestVersion != firstDigestVersion;
    boolean hasDigest = digest != StateMachine.NO_DIGEST;
    if (!hasDigest && !isSampled && !ignored.isEmpty()) {
      LOG.warn(
          "the state machine needs a digest(): the replicas cannot compare all of its results, so one"
              + " with another state may go on serving machine={} types={} action=override digest(),"
              + " or return records",
          machine.innermost().getClass().getName(),
          ignored);
      ignored = List.of();
    }
    if (isSampled && !results.isSparse()) { // this basis could not tell one sample from another
      hasDigest = false;
      digest = StateMachine.NO_DIGEST;
    }
    if (!results.isSparse()) {
      long basis = results.version() << 2 | (hasDigest ? 2 : 0) | (results.isComplete() ? 1 : 0);
      long state = RollingHash.mix(decrees ^ (results.isComplete() ? results.value() : 0));
      return new StateHash(slot, basis, RollingHash.mix(state ^ digest) ^ skips);
    }
    // A part has few bits. With the slot in it, a difference that it misses shows the next time.
    long salt = RollingHash.mix(slot);
    StateHash hash = ofCommands(slot, decrees, skips);
    if (hasDigest) {
      long basis =
          isSampled
              ? basisOfSample(digestVersion + versionShift)
              : RollingHash.mix(digestVersion + aliases + versionShift);
      hash = HashPart.DIGEST.addTo(hash, basis, RollingHash.mix(salt ^ digest));
    }
    if (results.isComplete() || results.isRecent()) {
      long basis = RollingHash.mix(results.basis() << 1 | (results.isComplete() ? 1 : 0));
      hash = HashPart.RESULTS.addTo(hash, basis, RollingHash.mix(salt ^ results.value()));
    }
    if (hasOrderChecks) {
      hash = OrderComparison.withRoom(hash);
      if (hasDigest && sample.order() != StateMachine.NO_DIGEST) {
        hash = OrderComparison.withOrder(hash, RollingHash.mix(salt ^ sample.order()));
      }
    }
    return hash;
  }
}
