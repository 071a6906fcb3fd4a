package io.github.multipaxos.testkit.simulation.store;

import java.util.ArrayList;
import java.util.List;

/** The commands of a cluster in the order in which they were applied. Each has a new number. */
final class History {
  private final StoreSite site;
  private final List<Long> commands;
  private final long lastInherited;
  private long lastIssued;
  private int acknowledged;

  /** Whether it is still unknown how many commands of the old cluster this one has. */
  private boolean isInheriting;

  History(StoreSite site) {
    this(site, List.of(), 0, 0);
  }

  private History(StoreSite site, List<Long> inherited, long lastIssued, int acknowledged) {
    this.site = site;
    this.commands = new ArrayList<>(inherited);
    this.lastInherited = lastIssued;
    this.lastIssued = lastIssued;
    this.acknowledged = acknowledged;
    this.isInheriting = !inherited.isEmpty();
  }

  /** Returns the history of a cluster that continues a prefix of at least this length. */
  History continuedAfter(int least) {
    return new History(site, commands, lastIssued, least);
  }

  long newCommand() {
    return ++lastIssued;
  }

  int acknowledged() {
    return acknowledged;
  }

  /** Records that a caller knows of so many commands. */
  void onAcknowledged(long count) {
    acknowledged = Math.max(acknowledged, (int) count);
  }

  /** Checks a command that a store applies after {@code before} others. */
  void onApplied(Object by, int before, long command) {
    if (isInheriting && command > lastInherited && before <= commands.size()) {
      if (before < acknowledged) {
        site.fail("I13", by + " begins with " + before + " of " + acknowledged + " commands");
      }
      commands.subList(before, commands.size()).clear();
      isInheriting = false;
    }
    if (before == commands.size() && !commands.contains(command)) {
      commands.add(command);
    } else if (before >= commands.size() || commands.get(before) != command) {
      int others = commands.indexOf(command);
      site.fail(
          "I7", by + " applies " + command + " at position " + before + ", others at " + others);
    }
  }

  /** Checks all commands in a store. */
  void requirePrefix(Object of, List<Long> stored, int least) {
    if (stored.size() < least) {
      site.fail("I13", of + " has " + stored.size() + " of " + least + " acknowledged commands");
    } else if (stored.size() > commands.size()
        || !commands.subList(0, stored.size()).equals(stored)) {
      site.fail("I9", of + " has other commands in its store than were applied");
    }
  }
}
