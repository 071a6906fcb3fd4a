package io.github.multipaxos.node.state;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.state.hash.DigestScope;
import io.github.multipaxos.node.state.hash.ValueCensus;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.names.ReleaseNames;
import io.github.multipaxos.node.state.names.TableForms;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.TableValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the values of tables comparable between releases that have removed something (rule RL4).
 * Every removal changes the version of the digest. The log has the names of all members, so the
 * replicas can choose one version, and leave out the same changed tables. Used by the thread that
 * applies, unless a method says otherwise.
 */
public final class ValueComparison {

  /** The hash of the majority arrives within a few heartbeats, so older ones are never wanted. */
  private static final int MAX_RECENT = 128;

  private final @Nullable Sampler sampler;
  private final @Nullable TableForms own;
  private final int release;
  private final ConcurrentNavigableMap<Long, Hashed> recent = new ConcurrentSkipListMap<>();
  private @Nullable MemberNames seenNames;
  private @Nullable ClusterConfiguration seenMembers;
  private volatile DigestScope scope = DigestScope.OWN;

  private record Hashed(StateHash hash, ValueCensus census) {}

  ValueComparison(ReleaseNames names, @Nullable Sampler sampler) {
    this.sampler = sampler;
    own = TableForms.of(names.state()).orElse(null);
    release = 31 * names.commands().hashCode() + names.state().hashCode();
  }

  /** Returns what the digest covers while the members have these names. */
  @SuppressWarnings("ReferenceEquality") // both are immutable, and replaced when they change
  DigestScope scopeAmong(MemberNames names, ClusterConfiguration members) {
    if (own != null && (names != seenNames || members != seenMembers)) {
      seenNames = names;
      seenMembers = members;
      scope =
          LevelRules.of(members.versions()).hasReleaseChecks()
              ? choose(own, names, members)
              : DigestScope.OWN;
    }
    return scope;
  }

  private DigestScope choose(TableForms mine, MemberNames names, ClusterConfiguration members) {
    List<TableForms> related = new ArrayList<>(List.of(mine));
    Map<Integer, Integer> votersByVersion = new TreeMap<>();
    for (var member : names.releases().entrySet()) {
      TableForms forms = TableForms.of(member.getValue().state()).orElse(null);
      if (forms != null && forms.isRelatedTo(mine)) {
        related.add(forms);
        int votes = members.membership().mayLead(member.getKey()) ? 1 : 0;
        votersByVersion.merge(forms.version(), votes, Integer::sum);
      } else if (forms == null && !member.getValue().commands().isEmpty()) {
        return DigestScope.OWN; // Nobody knows the tables of that member.
      }
    }
    if (votersByVersion.isEmpty()) {
      return DigestScope.OWN;
    }
    int common = Collections.max(votersByVersion.entrySet(), Map.Entry.comparingByValue()).getKey();
    Set<String> changed = new TreeSet<>();
    related.forEach(one -> related.forEach(other -> changed.addAll(one.changedIn(other))));
    // An equal digest releases the rows of an outbox, so it must cover them (rule TB12).
    if (LevelRules.of(members.versions()).comparesSeparately()
        && !changed.isEmpty()
        && sampler != null
        && changed.stream().noneMatch(sampler::isOutbox)) {
      return new DigestScope(
          common - mine.version() + (changed.toString().hashCode() | 1), changed);
    }
    // Earlier releases of the library know only the version of their own whole digest.
    boolean isAlike =
        related.stream().allMatch(it -> it.version() != common || it.changedIn(mine).isEmpty());
    return isAlike ? new DigestScope(common - mine.version(), Set.of()) : DigestScope.OWN;
  }

  /** Returns the values of all components after a slot. */
  ValueCensus census(long slot, long commands) {
    return census(slot, commands, Set.of());
  }

  private ValueCensus census(long slot, long commands, Set<String> leftOut) {
    if (own == null || sampler == null) {
      return ValueCensus.NONE;
    }
    List<ValueCensus.Sum> sums = new ArrayList<>();
    for (TableValues values : sampler.values()) {
      own.of(values.table())
          .filter(it -> !leftOut.contains(values.table()))
          .ifPresent(form -> sums.add(new ValueCensus.Sum(values.table(), form, values.sum())));
    }
    return new ValueCensus(slot, commands, release, sums);
  }

  /** Keeps the values that a hash of the present state covers, until a majority confirms it. */
  void onHashed(StateHash hash, long commands) {
    if (own != null) {
      recent.put(hash.slot(), new Hashed(hash, census(hash.slot(), commands, scope.leftOut())));
      if (recent.size() > MAX_RECENT) {
        recent.pollFirstEntry();
      }
    }
  }

  /** Returns this replica's values, if the hash of a majority has them. Called by any thread. */
  public Optional<ValueCensus> confirmedBy(StateHash agreed) {
    return Optional.ofNullable(recent.get(agreed.slot()))
        .filter(it -> HashPart.DIGEST.isEqual(it.hash, agreed))
        .map(Hashed::census);
  }

  /** Names the components of this release that its digest leaves out. Called by any thread. */
  Optional<NodeWarning> warning() {
    return scope.leftOut().stream()
        .filter(it -> own != null && own.of(it).isPresent())
        .reduce((one, other) -> one + " and " + other)
        .map(
            it ->
                NodeWarning.of(
                    NodeWarning.NOT_COMPARED,
                    "this node cannot compare the values of "
                        + it
                        + " with a majority, because the releases differ in their types. The"
                        + " warning ends once all members run the same release"));
  }
}
