package io.github.multipaxos.testkit.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The command line of a child JVM, from the JDK that runs this one. Not thread-safe. */
public final class Jvm {

  private static final String FORK = "multipaxos.loopback.fork";

  private final List<String> words = new ArrayList<>();
  private final Map<String, String> variables = new HashMap<>();

  private Jvm() {
    add(Path.of(System.getProperty("java.home"), "bin", "java"));
    add("-XX:-UsePerfData"); // a killed JVM would leave the file behind
    if (System.getProperty(FORK) != null) { // keeps off the ports of the other test JVMs
      add("-D" + FORK + "=" + System.getProperty(FORK));
    }
  }

  /** Returns a JVM with these options, for a program whose speed matters. */
  public static Jvm with(List<String> options) {
    return new Jvm().addAll(options);
  }

  /** Returns a JVM that starts quickly, and leaves the cores to the others of its cluster. */
  public static Jvm small(int heapMebibytes) {
    return with(smallOptions(heapMebibytes));
  }

  /** Returns the options of {@link #small}. */
  public static List<String> smallOptions(int heapMebibytes) {
    return List.of("-Xmx" + heapMebibytes + "m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
  }

  /** Appends words: options of the JVM before the program is named, and its arguments after. */
  public Jvm add(Object... more) {
    return addAll(List.of(more));
  }

  /** Appends words as {@link #add} does. */
  public Jvm addAll(List<?> more) {
    more.forEach(word -> words.add(word.toString()));
    return this;
  }

  /** Names the program: a jar. */
  public Jvm jar(Path jar) {
    return add("-jar", jar);
  }

  /** Names the program: a class on the class path of this JVM. */
  public Jvm main(Class<?> main) {
    // As a variable, the long path stays out of messages and process lists.
    variables.put("CLASSPATH", System.getProperty("java.class.path"));
    return add(main.getName());
  }

  /** Sets variables of the environment. */
  public Jvm environment(Map<String, String> more) {
    variables.putAll(more);
    return this;
  }

  /** Returns a builder whose three streams are pipes. */
  public ProcessBuilder builder() {
    ProcessBuilder builder = new ProcessBuilder(List.copyOf(words));
    // Variables that are meant for the user's own cluster must not reach this one.
    builder.environment().keySet().removeIf(it -> it.startsWith("PAXOS_") || it.startsWith("KV_"));
    builder.environment().putAll(variables);
    return builder;
  }

  /** Starts the program, with both of its output streams in one new file. */
  public Child start(Path output) throws IOException {
    return Child.start(builder().redirectErrorStream(true).redirectOutput(output.toFile()));
  }

  /** Starts the program, with a new file for each of its output streams. */
  public Child start(Path output, Path errors) throws IOException {
    return Child.start(builder().redirectOutput(output.toFile()).redirectError(errors.toFile()));
  }
}
