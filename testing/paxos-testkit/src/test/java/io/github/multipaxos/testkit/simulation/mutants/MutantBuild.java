package io.github.multipaxos.testkit.simulation.mutants;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Copies the files that a mutant changes, puts the bug into the copies and compiles them. A mutant
 * therefore cannot change a signature or a constant that other files use.
 */
final class MutantBuild implements AutoCloseable {

  private final Path root;
  private final Path copy;

  /** Copies from the checkout at {@code root}. */
  MutantBuild(Path root) throws IOException {
    this.root = root;
    this.copy = Files.createTempDirectory("mutant");
  }

  /** Returns the directory with the classes that the mutant changes. */
  Path classesOf(Mutant mutant) throws IOException, InterruptedException {
    Path classes = Files.createDirectory(copy.resolve("classes"));
    List<String> arguments = new ArrayList<>(List.of("-d", classes.toString(), "-proc:none"));
    for (String file : mutant.files()) {
      Files.createDirectories(copy.resolve(file).getParent());
      arguments.add(Files.copy(root.resolve(file), copy.resolve(file)).toString());
    }
    apply(mutant);
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow(); // has this class path
    if (javac.run(writer, writer, arguments.toArray(String[]::new)) != 0) {
      throw new IOException("it does not compile: " + output);
    }
    return classes;
  }

  private void apply(Mutant mutant) throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder("git", "apply", mutant.patch().toAbsolutePath().toString())
            .directory(copy.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    if (git.waitFor() != 0) {
      throw new IOException("it does not apply any more; create it again: " + output);
    }
  }

  @Override
  public void close() throws IOException {
    try (Stream<Path> files = Files.walk(copy)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
