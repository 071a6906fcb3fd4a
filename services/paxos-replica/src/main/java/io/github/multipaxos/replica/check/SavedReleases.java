package io.github.multipaxos.replica.check;

import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.replica.ReplicaMachine;
import io.github.multipaxos.replica.types.Generics;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.testkit.replay.SavedRelease;
import io.github.multipaxos.testkit.replay.TestLog;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes, finds and checks the files of the saved releases of one state machine (rule RL7).
 *
 * @param <S> the type of the state
 * @param <C> the command type
 * @param <R> the result type
 * @param warnings gets what a user should know although the test passes
 */
public record SavedReleases<S, C, R>(
    Supplier<? extends ReplicaMachine<S, C, R>> machines, Consumer<String> warnings) {

  /** Only the name decides, because a damaged release must not pass for some other file. */
  private static final Pattern IGNORED =
      Pattern.compile("(?i)\\..*|README.*|.*\\.md|Thumbs\\.db|desktop\\.ini");

  private static final String OLD_CLIENTS =
      ". A client of that release skips a new component. It fails on a result of another type or"
          + " without a required component, although the command is applied. For such a change,"
          + " keep this command as it was, and add one with the new result";

  private static final String KEEP_UNTIL_UNUSED =
      "\n  remedy:  make sure that no state, log or backup in production has it any more; of a"
          + " migration, 'paxos status' says when its code may be deleted. Then ";

  private static final String SAVE_THE_PREVIOUS =
      "go back to the code of the previous release, and save it under a new name, in a test that"
          + " sends each remaining command at the newest command version, after upgrade() and"
          + " finishMigrations(). Commit that file, and check this code again";

  private static final String NEEDS_A_RELEASE =
      KEEP_UNTIL_UNUSED
          + SAVE_THE_PREVIOUS
          + "\n  note:    keep this file until then, because this code has no other to be checked against";

  /** Saves the running code, or checks it against the file if that exists. */
  public void save(Path file, Supplier<TestLog> log) throws IOException {
    if (Files.isDirectory(file)) {
      throw new IllegalArgumentException(
          file + " is a directory; name the file of the release, such as " + file.resolve("1.0"));
    } else if (isIgnored(file)) {
      throw new IllegalArgumentException(
          "checkReleases(…) would ignore " + file + "; choose a name such as 1.0");
    } else if (Files.exists(file)) {
      SavedRelease saved = read(file);
      if (!checkOne(file, saved).hasSameTypes()) {
        warnings.accept(
            ("%s has other types or versions than this code, and stays as it is. The changes are"
                    + " safe. Before you deploy them, pass a new name to saveRelease(…)")
                .formatted(file));
      }
      return;
    }
    var traced = new TracedRelease<S, C, R>(machines.get(), log.get());
    SavedRelease release;
    try {
      release = traced.record();
    } catch (StateMachineFailure e) {
      throw new AssertionError("the log of this test cannot be replayed: " + e.summary(), e);
    }
    // A file that its own release fails would fail every later build.
    var _ = checkOne(file, release);
    create(file, release.encode());
    warnings.accept("saved the release in " + file + "; commit that file");
    List<String> unchecked = commandsBeside(traced.succeededWhenMigrated());
    if (traced.hasMigrations() && !unchecked.isEmpty()) {
      warnings.accept(
          ("in %s, the commands %s have not succeeded after the end of the migrations, so it cannot"
                  + " check them in the release that deletes the old code. Unless another file"
                  + " does, send them after finishMigrations(), and save that test under a new name")
              .formatted(file, unchecked));
    }
  }

  /** Other tests may read the directory meanwhile, so the file appears only when it is whole. */
  private static void create(Path file, byte[] content) throws IOException {
    Path draft = file.toAbsolutePath().resolveSibling("." + UUID.randomUUID());
    try {
      Files.createDirectories(draft.getParent());
      Files.write(draft, content);
      Files.move(draft, file);
    } catch (FileAlreadyExistsException | AccessDeniedException e) {
      throw new IOException(
          "%s cannot be created (%s); give each test a file of its own, in a directory that it may write"
              .formatted(file, e),
          e);
    } finally {
      if (Files.exists(draft)) {
        Files.delete(draft);
      }
    }
  }

  /** Checks the running code against all files, and returns the commands that none covers. */
  public List<String> checkAll(Path directory) throws IOException {
    if (Files.isRegularFile(directory)) {
      throw new IOException(directory + " is a file; name the directory of the releases");
    }
    Map<Path, SavedRelease> releases = new TreeMap<>();
    if (Files.exists(directory)) {
      readAll(directory, releases);
    }
    if (releases.isEmpty()) {
      throw new IOException(
          "%s %s, so nothing was checked; call saveRelease(…) in a test, and commit its file"
              .formatted(
                  directory.toAbsolutePath(),
                  Files.exists(directory) ? "has no saved release" : "does not exist"));
    }
    int newest = releases.values().stream().mapToInt(SavedRelease::newestVersion).max().orElse(1);
    Set<Class<?>> covered = new HashSet<>();
    List<Path> withoutResults = new ArrayList<>();
    Set<String> otherResults = new LinkedHashSet<>();
    // Code that lacks the newest version also fails older releases, but with a misleading remedy.
    int own = machines.get().newestCommandVersion();
    var newerFirst = new ArrayList<>(releases.entrySet());
    newerFirst.sort(Comparator.comparing(it -> it.getValue().newestVersion() <= own));
    Map<Path, ReleaseCheck.Passed> passed = new LinkedHashMap<>();
    Map<Path, Objection> objections = new LinkedHashMap<>();
    for (var release : newerFirst) {
      try {
        passed.put(release.getKey(), check(release.getKey(), release.getValue(), newest + 1));
      } catch (Objection e) {
        objections.put(release.getKey(), e);
      }
    }
    requirePassed(passed, objections);
    Set<String> doubts = new LinkedHashSet<>();
    passed.forEach(
        (file, it) -> {
          covered.addAll(it.commands());
          doubts.addAll(it.doubts());
          if (!it.hasComparedResults()) {
            withoutResults.add(file);
            otherResults.addAll(it.otherResults());
          }
        });
    doubts.forEach(warnings);
    if (withoutResults.size() == releases.size()) {
      warnings.accept(
          "not all results were compared with %s, which an earlier release of the library has saved, because their types or digestVersion() have changed; save this release too"
              .formatted(withoutResults));
      otherResults.forEach(it -> warnings.accept(it + OLD_CLIENTS));
    }
    return uncovered(covered, directory);
  }

  /** A file may be deleted only if another one still shows what an earlier release did. */
  private static void requirePassed(
      Map<Path, ReleaseCheck.Passed> passed, Map<Path, Objection> objections) {
    boolean hasOther =
        passed.values().stream().anyMatch(it -> !it.commands().isEmpty() && !it.isOfThisCode());
    var first =
        objections.entrySet().stream().min(Comparator.comparing(it -> it.getValue().isGivenUp()));
    if (first.isPresent()) {
      Path file = first.get().getKey();
      Objection objection = first.get().getValue();
      if (objection.isGivenUp()) {
        throw objection.toError(
            file, hasOther ? KEEP_UNTIL_UNUSED + "delete " + file : NEEDS_A_RELEASE);
      }
      throw objection.toError(
          file,
          hasOther
              ? "\n  note:    delete the file only if no member, log or backup has data of its release"
              : "");
    }
    for (var release : passed.entrySet()) {
      if (!hasOther && release.getValue().isResumed()) {
        throw Objection.of(
                "this release has deleted old code, and no saved test has a command that it can"
                    + " replay without that code. A wrong branch would go unnoticed",
                SAVE_THE_PREVIOUS,
                null)
            .toError(release.getKey(), "");
      }
    }
  }

  /** Returns the simple names of the commands that are not among some classes. */
  private List<String> commandsBeside(Set<Class<?>> covered) {
    Class<?> root =
        Generics.erased(
            Generics.argumentsOf(machines.get().getClass(), ReplicaMachine.class).get(1));
    return commandsOf(root)
        .filter(it -> covered.stream().noneMatch(it::isAssignableFrom))
        .map(Class::getSimpleName)
        .sorted()
        .toList();
  }

  private List<String> uncovered(Set<Class<?>> covered, Path directory) {
    List<String> names = commandsBeside(covered);
    if (!names.isEmpty()) {
      warnings.accept(
          "no release in %s covers the commands %s; let them succeed in the test that saves the next one"
              .formatted(directory, names));
    }
    return names;
  }

  private static Stream<Class<?>> commandsOf(Class<?> type) {
    if (type.isInterface() && type.isSealed()) {
      return Stream.of(type.getPermittedSubclasses()).flatMap(SavedReleases::commandsOf).distinct();
    }
    return Query.class.isAssignableFrom(type) ? Stream.empty() : Stream.of(type);
  }

  private ReleaseCheck.Passed checkOne(Path file, SavedRelease saved) throws IOException {
    try {
      return check(file, saved, saved.newestVersion() + 1);
    } catch (Objection e) {
      throw e.toError(
          file,
          e.isGivenUp()
              ? "\n  remedy:  pass a new name to saveRelease(…), and keep this file for checkReleases(…)"
              : "");
    }
  }

  private ReleaseCheck.Passed check(Path file, SavedRelease saved, int freeVersion)
      throws IOException, Objection {
    return new ReleaseCheck<S, C, R>(file, saved, machines, freeVersion).run();
  }

  private static void readAll(Path directory, Map<Path, SavedRelease> releases) throws IOException {
    List<Path> entries;
    try (Stream<Path> all = Files.list(directory)) {
      entries = all.filter(it -> !isIgnored(it)).sorted().toList();
    }
    for (Path entry : entries) {
      if (Files.isDirectory(entry)) {
        readAll(entry, releases);
      } else {
        releases.put(entry, read(entry));
      }
    }
  }

  private static boolean isIgnored(Path file) {
    return IGNORED.matcher(String.valueOf(file.getFileName())).matches();
  }

  private static SavedRelease read(Path file) throws IOException {
    return SavedRelease.decode(Files.readAllBytes(file), file);
  }
}
