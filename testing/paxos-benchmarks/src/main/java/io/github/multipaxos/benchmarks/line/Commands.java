package io.github.multipaxos.benchmarks.line;

import picocli.CommandLine;

/** The error handling that the benchmark's command and its child processes share. */
public final class Commands {

  private static final int FAILED = 1;
  private static final int BAD_OPTIONS = 2;

  private Commands() {}

  /** Returns the parser of a command, which prints each error as one line. */
  public static CommandLine parserOf(Object command) {
    CommandLine line = new CommandLine(command);
    line.setParameterExceptionHandler(
        (e, args) -> printError(e.getCommandLine(), message(e), BAD_OPTIONS));
    line.setExecutionExceptionHandler((e, at, parsed) -> printError(at, message(e), FAILED));
    return line;
  }

  private static int printError(CommandLine at, String message, int exitCode) {
    String name = at.getCommandSpec().qualifiedName(" ");
    String line = String.join(" ", message.lines().toList());
    // The parser repeats an argument that it does not expect, which may be the URL of a database.
    at.getErr().println(name + ": " + line.replaceAll("(?i)(password=).*|(://).*@", "$1$2..."));
    at.getErr().flush();
    return exitCode;
  }

  private static String message(Exception e) {
    String message = e.getMessage();
    return message == null ? e.toString() : message;
  }
}
