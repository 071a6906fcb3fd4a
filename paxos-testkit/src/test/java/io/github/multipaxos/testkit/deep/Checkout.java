package io.github.multipaxos.testkit.deep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Knows which modules and test sources use each other. Paths are relative to the checkout. */
final class Checkout {

  private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]+)<");
  private static final Pattern TYPE = Pattern.compile("\\b([A-Z]\\w*)");

  /** Matches a path that leaves the module, except one to the jar of another module. */
  private static final Pattern LEAVES = Pattern.compile("\"\\.\\.(\"|/(?![^\"]*/target/))");

  private final Path root;
  private final Map<String, String> modulesByArtifact = new HashMap<>();
  private final Map<String, List<String>> testSourcesByName;
  private final Map<String, Source> sources = new HashMap<>();
  private final Map<String, Set<String>> needs = new HashMap<>();

  private record Source(Set<String> names, boolean leavesModule) {}

  Checkout(Path root, List<String> files) {
    this.root = root;
    for (String file : files) {
      if (file.endsWith("/pom.xml") && !file.contains("/src/")) {
        String own = read(file).replaceFirst("(?s)<parent>.*?</parent>", "");
        modulesByArtifact.put(find(ARTIFACT, own).get(0), file.replace("/pom.xml", ""));
      }
    }
    testSourcesByName =
        files.stream()
            .filter(Checkout::isTestSource)
            .collect(Collectors.groupingBy(Checkout::nameOf));
  }

  static boolean isTestSource(String file) {
    return file.contains("/src/test/java/") && file.endsWith(".java");
  }

  static String nameOf(String file) {
    return file.replaceAll(".*/|\\.[^./]*$", "");
  }

  /** Returns the innermost module that has the file, or an empty string. */
  String moduleOf(String file) {
    return modulesByArtifact.values().stream()
        .filter(it -> file.startsWith(it + "/"))
        .max(Comparator.comparingInt(String::length))
        .orElse("");
  }

  /** Returns the module and all below it, whatever the scope of the dependencies. */
  Set<String> neededBy(String module) {
    return needs.computeIfAbsent(module, it -> reach(List.of(it), this::namedInPom));
  }

  private List<String> namedInPom(String module) {
    return find(ARTIFACT, read(module + "/pom.xml")).stream()
        .filter(modulesByArtifact::containsKey)
        .map(modulesByArtifact::get)
        .toList();
  }

  List<String> testSources(String name, Set<String> modules) {
    return testSourcesByName.getOrDefault(name, List.of()).stream()
        .filter(it -> modules.contains(moduleOf(it)))
        .toList();
  }

  /** Returns these files, and the modules' test sources that they name, also through others. */
  Set<String> usedBy(Collection<String> files, Set<String> modules) {
    return reach(
        files,
        file ->
            source(file).names().stream()
                .flatMap(it -> testSources(it, modules).stream())
                .toList());
  }

  /**
   * Returns whether the file exists, and is a test class or is named by a test source beside it.
   */
  boolean hasKnownUsers(String file) {
    String name = nameOf(file);
    String module = moduleOf(file);
    return Files.exists(root.resolve(file))
        && (name.matches(".*(Test|IT)")
            || testSourcesByName.values().stream()
                .flatMap(List::stream)
                .filter(it -> it.startsWith(module + "/src/") && !it.equals(file))
                .anyMatch(it -> source(it).names().contains(name)));
  }

  boolean leavesModule(String file) {
    return source(file).leavesModule();
  }

  private Source source(String file) {
    return sources.computeIfAbsent(
        file,
        it -> {
          String text = read(it);
          return new Source(Set.copyOf(find(TYPE, text)), LEAVES.matcher(text).find());
        });
  }

  private static Set<String> reach(Collection<String> from, Function<String, List<String>> next) {
    Set<String> reached = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(from);
    while (!open.isEmpty()) {
      String one = open.remove();
      if (reached.add(one)) {
        open.addAll(next.apply(one));
      }
    }
    return reached;
  }

  private static List<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(it -> it.group(1)).toList();
  }

  /** Returns the text of the file, which is empty if the file is gone. */
  private String read(String file) {
    try {
      Path path = root.resolve(file);
      return Files.exists(path) ? Files.readString(path, ISO_8859_1) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
