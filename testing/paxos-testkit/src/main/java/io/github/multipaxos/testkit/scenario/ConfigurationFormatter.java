package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.ConfiguredMember;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.Quorums;
import io.github.multipaxos.model.Versions;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Formats a configuration in the words of the directive {@code change}, without defaults. */
final class ConfigurationFormatter {

  private ConfigurationFormatter() {}

  static String of(ClusterConfiguration of) {
    Quorums quorums = of.quorums();
    List<String> weights =
        of.members().entrySet().stream()
            .filter(it -> it.getValue().settings().weight() != 1)
            .map(it -> it.getKey() + ":" + it.getValue().settings().weight())
            .toList();
    return "epoch="
        + of.epoch()
        + ids(of, "voters", it -> it.kind() == Kind.VOTER && !it.isWitness())
        + ids(of, "witnesses", ConfiguredMember::isWitness)
        + ids(of, "learners", it -> it.kind() == Kind.LEARNER)
        + ids(of, "joining", it -> it.kind() == Kind.JOINING)
        + ids(of, "leaving", it -> it.kind() == Kind.LEAVING)
        + (weights.isEmpty() ? "" : " weights=" + String.join(",", weights))
        + (quorums.isMajority()
            ? ""
            : " prepare=" + quorums.prepare() + " accept=" + quorums.accept())
        + (of.versions().equals(Versions.FIRST) ? "" : " " + of(of.versions()))
        + (of.clusterId() == 0 ? "" : " id=" + of.clusterId());
  }

  static String of(Versions versions) {
    boolean isNone = versions.commands() == Versions.ANY_COMMANDS;
    return "level="
        + versions.level()
        + " commands="
        + (isNone ? "none" : String.valueOf(versions.commands()));
  }

  private static String ids(ClusterConfiguration of, String key, Predicate<ConfiguredMember> is) {
    String ids =
        of.members().entrySet().stream()
            .filter(it -> is.test(it.getValue()))
            .map(it -> it.getKey().toString())
            .collect(Collectors.joining(","));
    return ids.isEmpty() ? "" : " " + key + "=" + ids;
  }
}
