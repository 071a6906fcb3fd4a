package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.text.parse.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs the scenarios in a directory and its subdirectories, one in each {@code .txt} file.
 *
 * <p>Pass the directory in the source tree, not a copy among the test classes: with {@code
 * -Dscenarios.rewrite=true} the actual output is written into the files.
 */
public final class ScenarioFiles {

  static final String REWRITE = "scenarios.rewrite";

  private final Path directory;
  private final boolean isRewriting;

  /**
   * Checks the files of this directory, or rewrites them if the system property {@code
   * scenarios.rewrite} is {@code true}.
   */
  public ScenarioFiles(Path directory) {
    this(directory, Boolean.getBoolean(REWRITE));
  }

  /** Checks the files of this directory, or rewrites them. */
  public ScenarioFiles(Path directory, boolean isRewriting) {
    this.directory = directory;
    this.isRewriting = isRewriting;
  }

  /**
   * Returns the files, relative to the directory, sorted by name.
   *
   * @throws IOException if the directory cannot be read
   */
  public List<Path> list() throws IOException {
    try (Stream<Path> found = Files.walk(directory)) {
      return found
          .filter(file -> file.toString().endsWith(".txt"))
          .map(directory::relativize)
          .sorted()
          .toList();
    }
  }

  /**
   * Checks a scenario or, if files are rewritten, writes the actual output into it.
   *
   * @param file the file, relative to the directory
   * @throws ScenarioException if the file is not a scenario, or a directive cannot be carried out
   * @throws ScenarioFailure if the output differs from the expected output
   * @throws IOException if the file cannot be read or written
   */
  public void run(Path file) throws IOException {
    Path path = directory.resolve(file);
    String text = TextFile.read(path);
    Scenario scenario = Scenario.parse(path.toString(), text);
    if (!isRewriting) {
      scenario.check();
      return;
    }
    String played = scenario.play();
    if (!played.equals(text)) {
      Files.writeString(path, played);
    }
  }
}
