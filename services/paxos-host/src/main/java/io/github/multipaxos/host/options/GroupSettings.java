package io.github.multipaxos.host.options;

import io.github.multipaxos.text.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;

/**
 * Gives each group its own settings. A key may spell a name loosely, so whom it means depends on
 * the groups that the host knows. Thread-safe.
 */
public final class GroupSettings {

  private final Settings settings;
  private final Set<String> known = new ConcurrentSkipListSet<>(String.CASE_INSENSITIVE_ORDER);
  private final Map<Class<?>, Object> common = new ConcurrentHashMap<>();

  public GroupSettings(Settings settings) {
    this.settings = settings;
    known.add(GroupNames.MAIN);
  }

  Settings of(String group) {
    return settings.group(group, known);
  }

  /** Derives options from a group's settings; only once for all groups with none of their own. */
  <T> T derive(String group, Class<T> type, Supplier<T> options) {
    if (!of(group).givenKeys().isEmpty()) {
      return options.get();
    }
    if (!common.containsKey(type)) { // one derivation may ask for another
      common.putIfAbsent(type, options.get());
    }
    return type.cast(Objects.requireNonNull(common.get(type)));
  }

  /** Notes the groups on the disk, and throws if a key may mean two of them. */
  public void declareStored(Collection<String> groups) {
    known.addAll(groups);
    groups.forEach(this::of);
  }

  /** Notes a group, and throws if that would take a key from one that runs. */
  public synchronized void declare(String group, Collection<String> running) {
    if (settings.givenKeys().stream().noneMatch(key -> key.startsWith("groups."))) {
      known.add(group); // saves the comparison of each name with every other
      return;
    }
    List<String> all = new ArrayList<>(known);
    all.add(group);
    for (String other : running) {
      if (Settings.mayName(group.replaceAll("[-._]", ""), other)
          && !namesIn(of(other)).equals(namesIn(settings.group(other, all)))) {
        throw new IllegalArgumentException(
            ("%s are for the group '%s', but were taken for '%s', whose name is alike; call group(…)"
                    + " of the host for both before you start either")
                .formatted(namesIn(settings.group(group, all)), group, other));
      }
    }
    known.add(group);
  }

  private static List<String> namesIn(Settings own) {
    return own.givenKeys().stream().map(own::nameOf).toList();
  }
}
