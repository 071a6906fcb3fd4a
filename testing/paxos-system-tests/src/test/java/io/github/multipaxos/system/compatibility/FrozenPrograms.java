package io.github.multipaxos.system.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.tools.ToolProvider;

/**
 * Compiles and loads programs that were written for a release. Each throws an exception if a result
 * is wrong. They are resources, so that no refactoring reaches them.
 */
public final class FrozenPrograms {

  static final String ADVICE =
      "Change the library. Change a program only by an upgrade step of the changelog.";

  private final Path classes;

  private FrozenPrograms(Path classes) {
    this.classes = classes;
  }

  /** Returns the source file of a program, such as {@code writers/shop/StoredShop}. */
  public static Path sourceOf(String program) {
    return Path.of("src/test/resources", program + ".java");
  }

  /**
   * Compiles some programs into a directory, with the classes that they use. Those are in the
   * directory of a program, or in the one above it.
   */
  public static FrozenPrograms compile(String classPath, Path classes, String... programs) {
    Set<String> sources = new LinkedHashSet<>();
    List<String> arguments = new ArrayList<>();
    for (String program : programs) {
      Path source = sourceOf(program);
      arguments.add(source.toString());
      sources.add(source.getParent().toString());
      sources.add(source.getParent().getParent().toString());
    }
    arguments.addAll(List.of("-classpath", classPath));
    arguments.addAll(List.of("-sourcepath", String.join(File.pathSeparator, sources)));
    return compile(arguments, classes);
  }

  /** Runs the compiler with these sources and options. */
  static FrozenPrograms compile(List<String> sources, Path classes) {
    List<String> arguments = new ArrayList<>(sources);
    arguments.addAll(List.of("-proc:none", "-encoding", "UTF-8", "-d", classes.toString()));
    ByteArrayOutputStream messages = new ByteArrayOutputStream();

    int exitCode =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, arguments.toArray(String[]::new));

    assertThat(exitCode).as("%s%n%s", ADVICE, messages.toString(UTF_8)).isZero();
    return new FrozenPrograms(classes);
  }

  /** Returns a loader in which the programs use the library of this build. */
  public URLClassLoader onThisRelease() throws IOException {
    return new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
  }

  /** Returns a loader in which the programs see only the JDK and the library in this jar. */
  public URLClassLoader on(Path jar) throws IOException {
    URL[] path = {classes.toUri().toURL(), jar.toUri().toURL()};
    return new URLClassLoader(path, ClassLoader.getPlatformClassLoader());
  }
}
