package io.github.multipaxos.cli.file;

import io.github.multipaxos.operations.json.Json;
import java.io.PrintWriter;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The option {@code --json} of the subcommands that work on files. */
final class JsonOption {

  private final Function<Object, String> writer;

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean isGiven;

  /**
   * Creates the option.
   *
   * @param writer writes maps, lists, strings, numbers and booleans as JSON
   */
  JsonOption(Function<Object, String> writer) {
    this.writer = writer;
  }

  boolean isGiven() {
    return isGiven;
  }

  /** Returns users' data as one line of JSON, with or without the option. */
  String text(Object value) {
    return writer.apply(Json.withExactTexts(value));
  }

  /** Prints an object as one line of JSON if {@code --json} is set. */
  void print(PrintWriter out, Map<String, Object> object) {
    if (isGiven) {
      out.println(writer.apply(object));
    }
  }

  /**
   * Prints human-readable text unless {@code --json} is set. Flushes the output, because the next
   * step may be slow.
   */
  void printText(PrintWriter out, String text) {
    if (!isGiven) {
      out.print(text);
      out.flush();
    }
  }
}
