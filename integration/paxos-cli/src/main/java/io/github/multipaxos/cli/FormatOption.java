package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.operations.text.TerminalText;
import java.io.PrintWriter;
import java.net.http.HttpResponse;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that chooses how {@code get} and {@code scan} print rows. */
final class FormatOption {
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "'plain' is a line of JSON for each row, with exact decimals as numbers, ISO times and"
              + " Base64. 'csv' is a file for a spreadsheet. Default: a table for a terminal, and"
              + " the JSON of 'paxos export' for a pipe.")
  private @Nullable String format;

  /** Returns the value of the parameter {@code format}; null for the default. */
  @Nullable String name() {
    return format == null ? null : format.toLowerCase(Locale.ROOT);
  }

  /** Returns whether rows are printed as a table, and refuses options that do not go together. */
  boolean wantsTable(RowPaths member) throws Failure {
    if (format != null && !isCsv() && !"plain".equals(name())) {
      throw new Failure(FileCommands.USAGE, "--format is plain or csv");
    } else if (isCsv() && member.isJson()) {
      throw new Failure(FileCommands.USAGE, "--format csv is not JSON; remove --json");
    }
    return format == null && member.wantsTable();
  }

  private boolean isCsv() {
    return "csv".equals(name());
  }

  /** Prints a page, and returns false if nobody reads the output any more. */
  boolean print(PrintWriter out, HttpResponse<String> page) {
    if (!isCsv()) {
      return RowPaths.print(out, page);
    } else if (RowPaths.isTerminal()) {
      String text = page.body().replaceFirst("^" + BYTE_ORDER_MARK, "");
      text.lines().map(TerminalText::line).forEach(out::println);
      return !out.checkError();
    }
    out.print(page.body());
    return !out.checkError();
  }
}
