package io.github.multipaxos.spring.boot;

import io.github.multipaxos.files.OwnerOnly;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.shared.SharedLogs;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.spring.boot.Layout.Group;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.text.parse.TextFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Remembers which state machine has written which directory, and refuses a layout in which one
 * would get the data of another, or begin again. A log knows only the name of its cluster, which
 * {@code paxos.cluster} makes the same for any state machine.
 *
 * <p>The file has a line {@code NAME=main} or {@code NAME=group} for each state machine. It is
 * hidden, because logs ignore hidden files.
 */
final class Owners {

  private static final String FILE = ".state-machines";
  private static final String GROUP = "group";

  private final Settings settings;
  private final Layout layout;
  private final Path data;
  private final Properties places = new Properties();

  private Owners(Settings settings, Layout layout, Path data) {
    this.settings = settings;
    this.layout = layout;
    this.data = data;
  }

  /** Reads the file, and checks the layout against it. Changes nothing. */
  static Owners checked(Settings settings, Layout layout, Path data) throws IOException {
    Owners owners = new Owners(settings, layout, data);
    if (Files.exists(data.resolve(FILE))) {
      owners.read(data.resolve(FILE));
    }
    owners.check();
    return owners;
  }

  /** Operators edit the file, and a line that is passed over would leave data without an owner. */
  private void read(Path file) throws IOException {
    places.load(new StringReader(TextFile.read(file)));
    for (String name : places.stringPropertyNames()) {
      String place = places.getProperty(name).strip().toLowerCase(Locale.ROOT);
      if (!place.equals(PaxosHost.MAIN) && !place.equals(GROUP)) {
        throw new IllegalStateException(
            "%s: the line of '%s' must be NAME=main or NAME=group; correct it"
                .formatted(file, name));
      }
      places.setProperty(name, place);
    }
  }

  private void check() throws IOException {
    Path directory = directoryOf(PaxosHost.MAIN);
    Optional<String> cluster = clusterIn(directory);
    Optional<String> owner =
        cluster.flatMap(it -> recorded(PaxosHost.MAIN).stream().findFirst().or(() -> guess(it)));
    if (cluster.isPresent() && owner.isEmpty()) {
      owner = ownerByCommands(directory, cluster.get());
    }
    Optional<Group> main = layout.main();
    if (owner.isPresent()) {
      String name = owner.get();
      if (main.filter(it -> is(it, name)).isEmpty()) {
        checkFormerMain(name, directory);
      }
    }
    if (owner.isEmpty() && main.isPresent() && hasDirectory(main.get().name())) {
      throw new IllegalStateException(
          "'%s' has its data in %s, and would begin again as the main group; set paxos.main=%s and paxos.cluster as before"
              .formatted(main.get().name(), directoryOf(main.get().name()), Layout.NO_MAIN));
    }
    for (String name : places.isEmpty() ? stored() : recorded(GROUP)) {
      if (layout.named(name).isEmpty() && hasDirectory(name)) {
        abandon(
            name, directoryOf(name), cluster.isEmpty() && main.filter(this::mayBeNew).isPresent());
      }
    }
  }

  /** Returns the groups that have a directory, in place of a file that is lost or empty. */
  private List<String> stored() {
    String[] names = data.resolve(SharedLogs.GROUPS).toFile().list();
    return names == null ? List.of() : Stream.of(names).sorted().toList();
  }

  /** Without {@code paxos.cluster}, a cluster has the name of its state machine. */
  private Optional<String> guess(String cluster) {
    if (settings.has("cluster")) {
      return Optional.empty();
    }
    // The log refuses another name itself, and a NodeCustomizer may have chosen it.
    boolean isKnown = layout.groups().stream().anyMatch(it -> it.kind().equals(cluster));
    return isKnown || cluster.equals(Layout.LOCKS) ? Optional.of(cluster) : Optional.empty();
  }

  /** Returns the owner of a log without a note; empty if any main group may have it. */
  private Optional<String> ownerByCommands(Path directory, String cluster) throws IOException {
    LogSample sample = LogSample.of(directory);
    if (sample.isOfLocks()) {
      return Optional.of(Layout.LOCKS);
    }
    boolean areLocksMain = layout.main().filter(it -> it.name().equals(Layout.LOCKS)).isPresent();
    if (sample.isOfAnother() && areLocksMain) {
      throw new IllegalStateException(
          "%s has the data of a state machine other than the lock service. Keep that one as the main group; if it was removed, set paxos.main=%s and paxos.cluster=%s"
              .formatted(directory, Layout.NO_MAIN, cluster));
    }
    boolean isUnclear =
        layout.main().isEmpty()
            ? names().stream().anyMatch(it -> !it.equals(Layout.LOCKS) && !hasDirectory(it))
            : names().size() > 1 && !settings.has("main") && !sample.isOfAnother();
    if (isUnclear) {
      throw new IllegalStateException(
          "%s has a log, but no note of the state machine that has written it. Set paxos.main to the one of %s that has run so far ('%s' if the application had none of its own), or write the line NAME=main into %s"
              .formatted(directory, names(), Layout.LOCKS, data.resolve(FILE)));
    }
    return Optional.empty();
  }

  /**
   * A main group may gain an annotation, as long as no other group takes its former name. A group
   * with a directory of its own was not main.
   */
  private boolean is(Group group, String name) {
    return group.name().equals(name)
        || (group.kind().equals(name)
            && layout.named(name).isEmpty()
            && !hasDirectory(group.name()));
  }

  private void checkFormerMain(String owner, Path directory) {
    Optional<Group> former = layout.groups().stream().filter(it -> is(it, owner)).findFirst();
    if (former.isEmpty() && layout.main().isEmpty()) {
      abandon(owner, directory, false);
      return;
    }
    String main = layout.main().map(Group::name).orElse(Layout.NO_MAIN);
    String step;
    if (former.isPresent() || owner.equals(Layout.LOCKS)) {
      step =
          "Set paxos.main=%s to keep it there; other state machines then get directories of their own"
              .formatted(former.map(Group::name).orElse(owner));
    } else {
      step =
          "If '%s' was renamed, give its state machine @PaxosGroup(\"%s\"). If it was removed, set paxos.main=%s and paxos.cluster=%s"
              .formatted(owner, owner, Layout.NO_MAIN, clusterIn(directory).orElseThrow());
    }
    throw new IllegalStateException(
        "%s has the data of '%s', but the main group is '%s'. %s. The line NAME=main in %s says who the owner is"
            .formatted(directory, owner, main, step, data.resolve(FILE)));
  }

  /** Data that nobody claims stays. Beside a group that is about to begin, it looks renamed. */
  private void abandon(String name, Path directory, boolean isMainNew) {
    if (isMainNew || hasNewGroup()) {
      throw new IllegalStateException(
          "%s has the data of '%s', which this application does not run, and a group of %s would begin empty. If '%s' was renamed, give its state machine @PaxosGroup(\"%s\"). If it was removed for good, %s"
              .formatted(directory, name, names(), name, name, release(directory)));
    }
    AsyncLogger.of(Owners.class)
        .warn("the application does not run the group '{}'; its data stays in {}", name, directory);
  }

  /** Without its line, the log of a former main group would be offered to the others. */
  private String release(Path directory) {
    if (directory.equals(directoryOf(PaxosHost.MAIN))) {
      return "move all out of that directory except groups, host and %s, and delete %s"
          .formatted(FILE, data.resolve("host").resolve("main.group"));
    }
    return (places.isEmpty()
            ? "write a line NAME=main or NAME=group for each of the others into "
            : "delete its line in ")
        + data.resolve(FILE);
  }

  private boolean hasNewGroup() {
    return layout.groups().stream()
        .anyMatch(it -> !layout.isMain(it) && !hasDirectory(it.name()) && mayBeNew(it));
  }

  /** In a fleet, a group that has run here has no directory while it waits to join again. */
  private boolean mayBeNew(Group group) {
    return !settings.has("fleet") || !places.containsKey(group.name());
  }

  private boolean hasDirectory(String group) {
    return !group.equals(PaxosHost.MAIN) && clusterIn(directoryOf(group)).isPresent();
  }

  private Path directoryOf(String group) {
    return settings
        .group(group, names())
        .path("data")
        .orElse(
            group.equals(PaxosHost.MAIN) ? data : data.resolve(SharedLogs.GROUPS).resolve(group));
  }

  private static Optional<String> clusterIn(Path directory) {
    try {
      return SharedLogs.ownerOf(directory).map(it -> it.cluster().name());
    } catch (IOException e) {
      return Optional.empty(); // opening the log reports it, with the next step
    }
  }

  private List<String> names() {
    return layout.names();
  }

  private List<String> recorded(String place) {
    return places.stringPropertyNames().stream()
        .filter(it -> places.getProperty(it).equals(place))
        .sorted()
        .toList();
  }

  /** Notes a group that has been started, so that this process has locked the directory. */
  synchronized void note(Group group) {
    String place = layout.isMain(group) ? PaxosHost.MAIN : GROUP;
    if (recorded(place).contains(group.name())) {
      OwnerOnly.restrict(data.resolve(FILE));
      return;
    }
    if (layout.isMain(group)) {
      recorded(place).forEach(places::remove);
    }
    places.setProperty(group.name(), place);
    Path next = data.resolve(FILE + ".tmp");
    try {
      Files.deleteIfExists(next);
      try (OutputStream out =
          Files.newOutputStream(OwnerOnly.createFile(next), StandardOpenOption.SYNC)) {
        places.store(out, null);
      }
      Files.move(next, data.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) { // a full disk must not keep a member from starting
      AsyncLogger.of(Owners.class)
          .warn("cannot write {}; the next start tries again: {}", next, e.toString());
    }
  }
}
