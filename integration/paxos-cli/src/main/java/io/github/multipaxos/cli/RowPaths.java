package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.operations.text.TerminalText;
import java.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** The options and the requests that the subcommands on tables share. */
final class RowPaths {
  static final String NEEDS =
      "The member answers, so this needs no class of the application. It needs the setting"
          + " status.rows=true, and changes nothing.";

  static final String KEYS =
      "Type a key as 17, ann, a UUID, an ISO date or time, or an enum constant. Type a record as"
          + " JSON, such as '{\"tenant\":\"acme\",\"id\":17}' or '[\"acme\",17]'. A text in double"
          + " quotes is read as JSON too. 'paxos tables' shows the types.";

  private static final char UNDECODABLE = 0xFFFD;

  @Mixin private final Endpoint node = new Endpoint();
  @Mixin private final GroupOption group = new GroupOption();

  private @Nullable String prefix;

  boolean isJson() {
    return node.isJson();
  }

  /** Returns whether rows are printed as a table. */
  boolean wantsTable() {
    return !isJson() && isTerminal();
  }

  @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null again without a terminal.
  static boolean isTerminal() {
    Console console = System.console();
    return console != null && console.isTerminal();
  }

  /** Returns the path that reads from a table. Parameters that are null are left out. */
  static String path(String table, String action, Map<String, @Nullable String> parameters)
      throws Failure {
    StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
    for (var parameter : parameters.entrySet()) {
      if (parameter.getValue() != null) {
        query.add(parameter.getKey() + "=" + encode(parameter.getValue()));
      }
    }
    return "/tables/" + encode(table.isEmpty() ? " " : table) + "/" + action + query;
  }

  private static String encode(String text) throws Failure {
    if (text.indexOf(UNDECODABLE) >= 0) {
      throw new Failure(
          FileCommands.USAGE,
          "an argument has characters that the locale of this terminal lacks; set LC_ALL=C.UTF-8");
    }
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns an answer with the status 200, or with 404 for a row that does not exist. */
  HttpResponse<String> get(String path, boolean wantsText)
      throws Failure, IOException, InterruptedException {
    if (prefix == null) {
      prefix = group.prefix(node);
    }
    HttpResponse<String> answer =
        node.getAny(prefix + path, wantsText ? "text/plain" : "application/json");
    int status = answer.statusCode();
    boolean hasRead = answer.headers().firstValue("Paxos-Slot").isPresent();
    String text = TerminalText.line(answer.body().strip());
    if (hasRead || (status == 200 && path.equals("/tables"))) {
      return answer;
    } else if (status == 404 && text.contains("status.rows")) {
      throw new Failure(Endpoint.NOT_ALLOWED, text);
    } else if (status == 400) {
      boolean lacksQuotes = path.matches(".*=%[57]B.*") && !path.contains("%22");
      throw new Failure(
          FileCommands.USAGE,
          text + (lacksQuotes ? ". A shell keeps JSON only between single quotes" : ""));
    } else if (status == 409 || status == 500 || status == 503) {
      boolean needsGroup =
          status == 409 && prefix.isEmpty() && !GroupOption.Groups.of(node).hasMain();
      throw new Failure(Endpoint.REJECTED, text + (needsGroup ? ", with --group NAME" : ""));
    }
    throw new Failure(
        Endpoint.UNREACHABLE,
        "what answers there has no tables (HTTP status "
            + status
            + "); check --endpoint, and that the member runs a release with the setting status.rows");
  }

  /** Prints an answer, and returns false if nobody reads the output any more. */
  static boolean print(PrintWriter out, HttpResponse<String> answer) {
    answer.body().lines().forEach(out::println);
    return !out.checkError();
  }
}
