package io.github.multipaxos.node.tables;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.state.hash.DigestScope;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.names.ReleaseNames;
import io.github.multipaxos.node.state.names.RowShape;
import io.github.multipaxos.node.state.names.TableForms;
import io.github.multipaxos.protocol.epoch.HashPart;
import io.github.multipaxos.protocol.step.LevelRules;
import io.github.multipaxos.wrapper.Sampler;
import io.github.multipaxos.wrapper.TableValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the values of tables comparable between releases that have removed something (rule RL4).
 * Every removal changes the version of the digest. The log has the names of all members, so the
 * replicas can choose one version, and leave out the same changed components. Used by the thread
 * that applies, unless a method says otherwise.
 */
public final class ValueComparison {

  /** The hash of the majority arrives within a few heartbeats, so older ones are never wanted. */
  private static final int MAX_RECENT = 128;

  private static final int MAX_NAMED = 20;

  private final @Nullable Sampler sampler;
  private final @Nullable TableForms own;
  private final int release;
  private final ConcurrentNavigableMap<Long, Hashed> recent = new ConcurrentSkipListMap<>();
  private @Nullable MemberNames seenNames;
  private @Nullable ClusterConfiguration seenMembers;
  private volatile DigestScope scope = DigestScope.OWN;
  private @Nullable Hashed confirmed; // used by the protocol thread only

  private record Hashed(StateHash hash, Sampler.Values values, DigestScope scope) {}

  public ValueComparison(ReleaseNames names, @Nullable Sampler sampler) {
    this.sampler = sampler;
    own = TableForms.of(names.state()).orElse(null);
    release = 31 * names.commands().hashCode() + names.state().hashCode();
    if (own != null && sampler != null) {
      TableForms forms = own;
      sampler.keepSums(table -> forms.shapeOf(table).flatMap(RowShape::noSums));
    }
  }

  /** Returns what the digest covers while the members have these names. */
  @SuppressWarnings("ReferenceEquality") // both are immutable, and replaced when they change
  public DigestScope scopeAmong(MemberNames names, ClusterConfiguration members) {
    if (own != null && (names != seenNames || members != seenMembers)) {
      seenNames = names;
      seenMembers = members;
      LevelRules rules = LevelRules.of(members.versions());
      scope =
          (own.hasTables() ? rules.hasReleaseChecks() : rules.hasComponentSums())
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
    LevelRules rules = LevelRules.of(members.versions());
    Map<String, Map<Integer, Integer>> kept = new HashMap<>();
    int scopeHash = changed.toString().hashCode();
    for (String table : rules.hasComponentSums() ? changed : Set.<String>of()) {
      Set<Integer> ids = commonIds(table, related);
      scopeHash = 31 * scopeHash + ids.hashCode();
      List<RowShape.Part> parts = partsOf(table);
      for (int position = 0; position < parts.size(); position++) {
        if (ids.contains(parts.get(position).id())) {
          kept.computeIfAbsent(table, it -> new HashMap<>())
              .put(position, parts.get(position).id());
        }
      }
    }
    // An equal digest releases the rows of an outbox, so it must cover them (rule TB12).
    if (rules.comparesSeparately()
        && !changed.isEmpty()
        && sampler != null
        && changed.stream().noneMatch(it -> sampler.isOutbox(it) && !kept.containsKey(it))) {
      return new DigestScope(common - mine.version() + (scopeHash | 1), changed, kept);
    }
    // Earlier releases of the library know only the version of their own whole digest.
    boolean isAlike =
        related.stream().allMatch(it -> it.version() != common || it.changedIn(mine).isEmpty());
    return isAlike ? new DigestScope(common - mine.version(), Set.of(), Map.of()) : DigestScope.OWN;
  }

  /** Returns the components that all releases with a table have; none if one has removed it. */
  private static Set<Integer> commonIds(String table, List<TableForms> releases) {
    if (releases.stream().anyMatch(it -> it.hasRemoved(table))) {
      return Set.of();
    }
    return releases.stream()
        .flatMap(it -> it.shapeOf(table).stream())
        .map(it -> it.parts().stream().map(RowShape.Part::id).collect(Collectors.toSet()))
        .reduce((one, other) -> one.stream().filter(other::contains).collect(Collectors.toSet()))
        .orElse(Set.of());
  }

  private List<RowShape.Part> partsOf(String table) {
    return own == null ? List.of() : own.shapeOf(table).map(RowShape::parts).orElse(List.of());
  }

  /** Returns the values of all components after a slot. */
  public ValueCensus census(long slot, long commands) {
    return sampler == null
        ? ValueCensus.NONE
        : census(slot, new Sampler.Values(slot, commands, sampler.values()), DigestScope.OWN);
  }

  private ValueCensus census(Hashed hashed) {
    return census(hashed.hash.slot(), hashed.values, hashed.scope);
  }

  private ValueCensus census(long hashedSlot, Sampler.Values of, DigestScope within) {
    if (own == null) {
      return ValueCensus.NONE;
    }
    List<ValueCensus.Sum> tables = new ArrayList<>();
    List<ComponentCensus.Sum> components = new ArrayList<>();
    for (TableValues values : of.tables()) {
      String table = values.table();
      if (own.hasTables() && !within.leftOut().contains(table)) {
        own.of(table).ifPresent(form -> tables.add(new ValueCensus.Sum(table, form, values.sum())));
      }
      List<RowShape.Part> parts = partsOf(table);
      for (int position = 0; position < parts.size(); position++) {
        if (within.covers(table, position)) {
          RowShape.Part part = parts.get(position);
          components.add(new ComponentCensus.Sum(part.id(), values.sumAt(position), part.name()));
        }
      }
    }
    return new ValueCensus(
        hashedSlot,
        of.commands(),
        release,
        tables,
        new ComponentCensus(of.slot(), of.commands(), release, hashedSlot, components));
  }

  /** Keeps the values that a hash covers, until a majority confirms it. */
  public void onHashed(StateHash hash, Sampler.Values values) {
    if (own != null && !values.tables().isEmpty()) {
      recent.put(hash.slot(), new Hashed(hash, values, scope));
      if (recent.size() > MAX_RECENT) {
        recent.pollFirstEntry();
      }
    }
  }

  /**
   * Returns this replica's values, once for each hash of a majority that has them. Called by the
   * protocol thread.
   */
  public Optional<ValueCensus> confirmedBy(StateHash agreed) {
    Hashed hashed = recent.get(agreed.slot());
    if (hashed == null
        || hashed.equals(confirmed)
        || !HashPart.DIGEST.isEqual(hashed.hash, agreed)) {
      return Optional.empty();
    }
    confirmed = hashed;
    return Optional.of(census(hashed));
  }

  /**
   * Says where to look if the digest differs from that of a majority, whose hash is too short to
   * name a table. Called by the protocol thread.
   */
  public Optional<String> hintOnDifferenceFrom(StateHash agreed) {
    Hashed hashed = recent.get(agreed.slot());
    if (hashed == null || !HashPart.differing(hashed.hash, agreed).contains(HashPart.DIGEST)) {
      return Optional.empty();
    }
    Set<ComponentCensus.Sum> before =
        Set.copyOf(confirmed == null ? List.of() : census(confirmed).components().sums());
    List<String> written =
        census(hashed).components().sums().stream()
            .filter(it -> confirmed == null ? it.sum() != 0 : !before.contains(it))
            .map(ComponentCensus.Sum::name)
            .filter(it -> !it.startsWith("paxos:"))
            .distinct()
            .toList();
    List<String> names =
        written.stream()
            .filter(it -> written.stream().noneMatch(part -> part.startsWith(it + ".")))
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "since its last equal comparison, this replica has written "
                + String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED)))
                + (names.size() > MAX_NAMED ? " and other components" : ""));
  }

  /** Names the components of this release that its digest leaves out. Called by any thread. */
  public Optional<NodeWarning> warning() {
    DigestScope present = scope;
    Set<String> names = new TreeSet<>();
    for (String table : present.leftOut()) {
      List<RowShape.Part> parts = partsOf(table);
      for (int position = 0; position < parts.size(); position++) {
        String name = parts.get(position).name();
        if (!present.covers(table, position)
            && names.stream().noneMatch(it -> name.startsWith(it + "."))) {
          names.add(name);
        }
      }
    }
    return names.stream()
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
