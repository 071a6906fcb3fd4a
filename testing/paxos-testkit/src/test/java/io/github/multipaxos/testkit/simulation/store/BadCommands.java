package io.github.multipaxos.testkit.simulation.store;

import io.github.multipaxos.testkit.simulation.RandomSource;
import io.github.multipaxos.wrapper.CommandName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Injects commands for which the store throws, and plays an operator who copies the setting from
 * the error: to one member after the other, to one of them not at all, and also to later clusters.
 * Some processes run a stricter release, which throws on a command that was acknowledged.
 */
final class BadCommands {
  private static final Pattern SETTING = Pattern.compile("skip-commands=(\\S+)");
  private static final Pattern NAME = Pattern.compile("its name, (\\S+),");
  private static final String STRICTER = "this release rejects an old command";
  private static final int MOST_PER_CLUSTER = 3;

  private final StoreSite site;
  private final RandomSource random;
  private final boolean isEnabled;
  private final Set<CommandName> printed = new LinkedHashSet<>();
  private final Map<Machine, List<CommandName>> settings = new HashMap<>();
  private final Map<Machine, Set<CommandName>> stored = new HashMap<>();
  private final Map<Machine, Integer> rejected = new HashMap<>();
  private final Map<Machine, Integer> lastApplied = new HashMap<>();
  private @Nullable Machine forgotten;
  private boolean isFaulty;
  private int left;

  /** Has a random source of its own, so that the other runs stay as they are. */
  BadCommands(StoreSite site, long seed, boolean isEnabled) {
    this.site = site;
    this.random = new RandomSource(~seed);
    this.isEnabled = isEnabled;
  }

  void begin(Cluster cluster) {
    isFaulty = true;
    left = isEnabled ? MOST_PER_CLUSTER : 0;
    forgotten = random.chance(0.5) ? random.pick(cluster.machines()) : null;
  }

  void end() {
    isFaulty = false;
  }

  /** Returns the command, or its negative, which is bad. */
  long spoil(long command) {
    if (isFaulty && left > 0 && random.chance(0.05)) {
      left--;
      return -command;
    }
    return command;
  }

  List<CommandName> settingOf(Machine machine) {
    return settings.getOrDefault(machine, List.of());
  }

  /** Chooses the release of a process that starts. */
  void onStart(Machine machine) {
    int acknowledged = machine.cluster().history().acknowledged();
    rejected.remove(machine);
    if (isEnabled && isFaulty && settingOf(machine).isEmpty() && random.chance(0.5)) {
      rejected.put(machine, acknowledged - 1);
    }
  }

  /** Throws if the release rejects the command that follows so many others. */
  void onApply(Machine machine, int before) {
    if (isFaulty && rejected.getOrDefault(machine, -1) == before) {
      throw new IllegalStateException(STRICTER);
    }
    lastApplied.merge(machine, before, Math::max);
  }

  /** Checks that an acknowledged command is offered only after the doubt that fits it (I35). */
  private void checkAdviceOnAcknowledged(Machine machine, String why) {
    boolean isAppliedHere =
        lastApplied.getOrDefault(machine, -1) >= rejected.getOrDefault(machine, 0);
    String doubt = ". It cannot be known whether " + (isAppliedHere ? "this node before" : "");
    if (!SETTING.matcher(why).find()) {
      site.count(machine, "skip not offered");
    } else if (!why.substring(0, why.indexOf("skip-commands=")).contains(doubt)
        && !machine.isDamaged()) {
      site.fail("I35", machine + " offers to skip an acknowledged command: " + why);
    }
  }

  /** Checks invariant I35, and returns whether a bad command has stopped the node. */
  boolean explains(Machine machine, String why) {
    if (why.contains(STRICTER)) {
      checkAdviceOnAcknowledged(machine, why);
      return true;
    }
    Matcher setting = (SETTING.matcher(why).find() ? SETTING : NAME).matcher(why);
    if (!why.contains(TableStore.BAD_COMMAND) || !setting.find()) {
      return false;
    }
    if (why.contains("has applied this command before")) {
      site.fail("I35", machine + " takes a command that throws for an applied one: " + why);
    }
    List<CommandName> names = CommandName.parseAll(setting.group(1));
    CommandName last = names.get(names.size() - 1);
    boolean isStored = stored.getOrDefault(machine, Set.of()).contains(last);
    if (settingOf(machine).contains(last) || (isStored && !machine.isDamaged())) {
      site.fail("I35", machine + " stops at " + last + ", which it has been told to skip");
    }
    printed.addAll(names);
    if (isFaulty && (machine.equals(forgotten) || random.chance(0.4))) {
      site.count(machine, "setting withheld");
    } else {
      site.count(machine, "setting given");
      settings.put(machine, List.copyOf(printed));
    }
    return true;
  }

  /** May remove the names that a snapshot of the ended process covers. */
  void onEnded(Machine machine, long snapshotSlot) {
    List<CommandName> setting = settingOf(machine);
    List<CommandName> covered = setting.stream().filter(it -> it.slot() <= snapshotSlot).toList();
    stored.computeIfAbsent(machine, it -> new HashSet<>()).addAll(covered);
    if (!covered.isEmpty() && random.chance(0.7)) {
      site.count(machine, "setting removed");
      settings.put(machine, setting.stream().filter(it -> !covered.contains(it)).toList());
    }
  }
}
