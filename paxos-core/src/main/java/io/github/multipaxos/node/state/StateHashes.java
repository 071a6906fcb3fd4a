package io.github.multipaxos.node.state;

import io.github.multipaxos.StateMachine;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.protocol.epoch.HashPart;
import java.util.Set;

/**
 * Computes the hashes that replicas compare, and their bases (rule L10). Below level 7 they are
 * those of earlier releases, so that the comparison goes on while the library is upgraded.
 */
final class StateHashes {

  private final int wholeVersion;
  private final int resultVersion;
  private final int firstDigestVersion;
  private final StateMachine<?, ?> machine;
  private final AppliedResults results;
  private int aliases;
  private volatile boolean isSampled;

  /** Creates the hashes of a state machine, whose commands have these names. */
  StateHashes(StateMachine<?, ?> machine, Set<String> commands) {
    int version = machine.digestVersion();
    // A result of an unknown type may contain a command, and change with it. Sessions have added
    // the names of the results themselves.
    wholeVersion =
        version != machine.innermost().digestVersion()
            ? version
            : version + commands.stream().mapToInt(String::hashCode).sum();
    ResultShape.Shape outer = ResultShape.of(machine);
    ResultShape.Shape shape = outer.isOpen() ? ResultShape.of(machine.innermost()) : outer;
    resultVersion = 31 * shape.hash() + (shape.isOpen() ? wholeVersion : version);
    firstDigestVersion = machine.digestOnlyVersion();
    this.machine = machine;
    results = new AppliedResults(ResultHash.VERSION, wholeVersion);
  }

  AppliedResults results() {
    return results;
  }

  /** Tells the names of the state, before the first {@link #use}. */
  void onState(Set<String> names) {
    aliases = TypeGraph.aliasesIn(names);
  }

  /** Hashes the next results as a cluster with these versions does. */
  void use(Versions used) {
    if (used.hasStateChecks()) {
      results.use(ResultHash.SPARSE_VERSION, resultVersion);
    } else {
      results.use(ResultHash.VERSION, wholeVersion + aliases);
    }
  }

  /** Returns whether the digest covers an earlier state, which not every replica has hashed. */
  boolean isSampled() {
    return isSampled;
  }

  /** Returns the part of a hash that needs no state machine. */
  static StateHash ofCommands(long slot, long decrees, long skips) {
    return HashPart.COMMANDS.addTo(new StateHash(slot, 0, 0), 0, RollingHash.mix(decrees ^ skips));
  }

  /**
   * Keeps the lowest 29 bits of the version as they are. A replay tries many versions, and mixing
   * them would sometimes give another sample the basis of the awaited one.
   */
  static long basisOfSample(int version) {
    return (long) version << 33;
  }

  /** Returns the hash of a state, from the hashes of its decrees and skips and from its digest. */
  StateHash of(long slot, long decrees, long skips, long digest) {
    int digestVersion = machine.digestOnlyVersion();
    isSampled = digestVersion != firstDigestVersion;
    boolean hasDigest = digest != StateMachine.NO_DIGEST;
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
          isSampled ? basisOfSample(digestVersion) : RollingHash.mix(digestVersion + aliases);
      hash = HashPart.DIGEST.addTo(hash, basis, RollingHash.mix(salt ^ digest));
    }
    if (results.isComplete() || results.isRecent()) {
      long basis = RollingHash.mix(results.version() << 1 | (results.isComplete() ? 1 : 0));
      hash = HashPart.RESULTS.addTo(hash, basis, RollingHash.mix(salt ^ results.value()));
    }
    return hash;
  }
}
