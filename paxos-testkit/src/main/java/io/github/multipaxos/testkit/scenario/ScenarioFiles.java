package io.github.multipaxos.testkit.scenario;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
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
    String text = read(path);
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

  /** Reads UTF-8, or UTF-16 with a byte order mark. The text is returned without the mark. */
  static String read(Path path) throws IOException {
    byte[] bytes = Files.readAllBytes(path);
    int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
    Charset charset =
        mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    try {
      String text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return text.startsWith("\uFEFF") ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      throw new ScenarioException(path + ": the text is not " + charset + "; save it as UTF-8", e);
    }
  }
}
