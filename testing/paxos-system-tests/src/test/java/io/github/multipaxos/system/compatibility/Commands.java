package io.github.multipaxos.system.compatibility;

import io.github.multipaxos.cli.PaxosCommand;
import java.lang.reflect.Method;
import picocli.CommandLine;

/** Lets a test run the command of a program in this JVM. */
public final class Commands {

  private Commands() {}

  /** Returns the command line that the main method of a program executes. */
  static CommandLine of(Class<?> program) {
    try {
      Method factory = program.getDeclaredMethod("commandLine");
      factory.setAccessible(true);
      return (CommandLine) factory.invoke(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the command line of {@code paxos}. */
  public static CommandLine paxos() {
    return of(PaxosCommand.class);
  }
}
