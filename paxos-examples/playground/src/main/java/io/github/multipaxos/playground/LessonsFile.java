package io.github.multipaxos.playground;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the lessons, which are scenario files, into one script. A page that is opened without a
 * server cannot read other files. The build runs this class; the page does not contain it.
 */
public final class LessonsFile {

  private LessonsFile() {}

  /** Takes the directory of the scenario files and the path of the script. */
  public static void main(String[] arguments) throws IOException {
    write(Path.of(arguments[0]), Path.of(arguments[1]));
  }

  static void write(Path lessons, Path script) throws IOException {
    List<Path> files;
    try (Stream<Path> found = Files.list(lessons)) {
      files = found.sorted().toList();
    }
    Files.createDirectories(script.getParent());
    Files.writeString(
        script,
        "const lessons = " + JsonText.array(files, file -> JsonText.text(read(file))) + ";\n");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
