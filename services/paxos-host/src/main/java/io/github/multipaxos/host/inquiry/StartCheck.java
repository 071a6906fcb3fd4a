package io.github.multipaxos.host.inquiry;

import io.github.multipaxos.host.disk.HostDirectory;
import io.github.multipaxos.host.disk.Volumes;
import io.github.multipaxos.host.group.Starts;
import io.github.multipaxos.host.group.StoredGroups;
import io.github.multipaxos.host.options.Fleet;
import io.github.multipaxos.host.options.HostOptions;
import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.host.rules.Answers;
import io.github.multipaxos.host.rules.GroupRules;
import io.github.multipaxos.host.rules.GroupState;
import io.github.multipaxos.log.tool.StoredReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Retires the replicas of a starting host that are no members any more, before any opens (rule F6).
 * It also finds those that must open as divided (rule F10). Used by the thread of the {@link
 * Inquiries}.
 */
final class StartCheck {

  private final HostOptions options;
  private final HostDirectory directory;
  private final StoredGroups stored;
  private final Starts starts;
  private final Reports reports;

  /**
   * What the whole log of a replica has shown. A running host reads less, and would otherwise
   * restart again and again for a replica that its start does not retire.
   *
   * @param cluster the id of the cluster whose state it has; empty if it has none, or was not read
   */
  record Findings(OptionalLong cluster, Optional<String> damage) {
    static final Findings NONE = new Findings(OptionalLong.empty(), Optional.empty());
  }

  private final Map<String, Findings> findings = new HashMap<>();

  private final Map<String, GroupState> divided = new ConcurrentHashMap<>();

  StartCheck(
      HostOptions options,
      HostDirectory directory,
      StoredGroups stored,
      Starts starts,
      Reports reports) {
    this.options = options;
    this.directory = directory;
    this.stored = stored;
    this.starts = starts;
    this.reports = reports;
  }

  /** Returns the questions about all logs of a fleet's host, or else about the restored ones. */
  Round questions() {
    return options.fleet().map(this::aboutAll).orElseGet(this::aboutRestored);
  }

  private Round aboutRestored() {
    Round round = new Round();
    for (String group : stored.except(Set.of())) {
      stored
          .restored(group)
          .flatMap(it -> reports.entryOf(group, Map.of(), List.of(), true))
          .ifPresent(
              entry -> {
                round.subjects.put(
                    group, new Round.Subject(Optional.empty(), entry, new TreeMap<>()));
                starts
                    .listedBeside(group)
                    .forEach((host, address) -> round.questionTo(host, address).put(group, entry));
              });
    }
    return round;
  }

  private Round aboutAll(Fleet hosts) {
    Round round = new Round();
    for (String group : stored.except(Set.of())) {
      reports
          .entryOf(group, Map.of(), hosts.hosts(), true)
          .filter(it -> it.replica().isPresent())
          .ifPresent(
              entry -> {
                round.subjects.put(
                    group, new Round.Subject(Optional.empty(), entry, new TreeMap<>()));
                Set<Integer> asked = new TreeSet<>(hosts.hosts());
                entry.replica().orElseThrow().peers().keySet().stream()
                    .map(ReplicaIds::hostOf)
                    .forEach(asked::add); // the leader may be above the size
                for (int host : asked) {
                  options
                      .addressOf(host)
                      .filter(it -> host != options.id())
                      .ifPresent(it -> round.questionTo(host, it).put(group, entry));
                }
              });
    }
    return round;
  }

  /** Acts on the answers. */
  void conclude(Round round, long now) throws IOException {
    for (var subject : round.subjects.entrySet()) {
      String group = subject.getKey();
      Answers answers = round.about(group, subject.getValue(), options.id());
      GroupRules.dividedAfterRestore(
              answers, starts.listedBeside(group).keySet(), options.fleet().isPresent(), now)
          .ifPresent(it -> divided.put(group, it));
      if (options.fleet().isEmpty()) {
        continue;
      }
      GroupRules.dividedAtStart(answers, options.hosts().size(), now)
          .ifPresent(it -> divided.put(group, it));
      if (answers.isSuperseded()) { // or its node would stop at every start, before it could ask
        starts.discardIfEmpty(group);
      } else {
        retireIfRemoved(group, answers);
      }
    }
  }

  private void retireIfRemoved(String group, Answers answers) throws IOException {
    Path path = options.directoryOf(group);
    StoredReplica replica = answers.own().replica().orElseThrow();
    Optional<HostDirectory.Exchange> proof =
        directory.exchangeOf(group).filter(it -> it.isRemoved() && it.isOf(replica.identity()));
    if (proof.isEmpty() && !answers.isRemoved()) {
      return;
    }
    OptionalLong cluster;
    try {
      cluster = StoredReplica.clusterIdIn(path);
    } catch (IOException e) {
      findings.put(
          group, new Findings(OptionalLong.empty(), Optional.of(String.valueOf(e.getMessage()))));
      return;
    }
    boolean wasProved = proof.filter(it -> it.hadState() || cluster.isEmpty()).isPresent();
    if ((wasProved || answers.isRemoved())
        && Answers.obstacleToRetiring(
                replica, wasProved ? OptionalLong.empty() : cluster, answers.others().values())
            .isEmpty()) {
      directory.noteRetirement(group);
      Volumes.retire(path, replica.identity());
      reports.forget(group);
    } else {
      findings.put(group, new Findings(cluster, Optional.empty()));
    }
  }

  /**
   * Returns, once, the state with which the log of a group must open (F10). Called by any thread.
   */
  Optional<GroupState> takeDivision(String group) {
    return Optional.ofNullable(divided.remove(group));
  }

  Findings findingsOf(String group) {
    return findings.getOrDefault(group, Findings.NONE);
  }
}
