package io.github.multipaxos.system.compatibility;

import io.github.multipaxos.operations.command.PaxosCommand;
import io.github.multipaxos.operations.command.file.FileCommands;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs {@code paxos} in this JVM, and describes what a script sees: exit code and JSON fields. */
public final class Commands {

  private Commands() {}

  /** Returns the command line that the main method of a program executes. */
  static CommandLine of(Class<?> program) throws ReflectiveOperationException {
    Method factory = program.getDeclaredMethod("commandLine");
    factory.setAccessible(true);
    return (CommandLine) factory.invoke(null);
  }

  /** Returns the command line of {@code paxos}. */
  public static CommandLine paxos() {
    try {
      return of(PaxosCommand.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Runs a subcommand with {@code --json}.
   *
   * @param situation describes in the record why the command ends as it does
   * @param subcommand the words that decide the form of the output, such as {@code log verify}
   */
  static List<String> paxos(String situation, String subcommand, Object... arguments)
      throws IOException, ReflectiveOperationException {
    StringWriter out = new StringWriter();
    List<String> lines = new ArrayList<>();
    lines.add(paxosWritingTo(out, situation, subcommand, arguments));
    lines.addAll(JsonFields.of("paxos " + subcommand + " --json", out.toString()));
    return lines;
  }

  /** Runs a subcommand as {@link #paxos} does, and describes only its exit code. */
  static String paxosWritingTo(Writer out, String situation, String subcommand, Object... arguments)
      throws ReflectiveOperationException {
    String[] words =
        Stream.concat(Stream.of((subcommand + " --json").split(" ", -1)), Stream.of(arguments))
            .map(Object::toString)
            .toArray(String[]::new);
    CommandLine paxos = of(PaxosCommand.class).setOut(new PrintWriter(out));
    return exit("paxos " + subcommand, FileCommands.execute(paxos, words), situation);
  }

  static String exit(String command, int code, String situation) {
    return command + " exits with " + code + ": " + situation;
  }
}
