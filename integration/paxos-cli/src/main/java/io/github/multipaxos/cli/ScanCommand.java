package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.log.tool.TextFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommand that shows or counts a range of rows, page by page. */
@Command(
    name = "scan",
    mixinStandardHelpOptions = true,
    description = {
      "Shows or counts the rows of a table, in the order of its keys or of an index.",
      "",
      RowPaths.NEEDS
          + " A terminal gets a table, and a pipe one line of JSON for each row. Each page of up to"
          + " 1,000 rows is a read of its own, so a row that moves during a long scan may appear twice"
          + " or not at all. 'paxos export' shows all rows at one moment.",
      "",
      RowPaths.KEYS,
      ""
    },
    footer = {
      "",
      "Examples:",
      "  paxos scan jobs --reverse --limit 5",
      "  paxos scan jobs --from 100 --to 200",
      "  paxos scan byTenant --index standing --prefix='[\"acme\",\"FAILED\"]' --count",
      "  paxos scan jobs --format csv > jobs.csv"
    })
final class ScanCommand implements Callable<Integer> {
  /** The exit code for an output that cannot be written. */
  private static final int CLOSED_PIPE = 66;

  /** 64 KiB in Base64. A request of the status port has at most 128 KiB. */
  private static final int MAX_POSITION = (64 << 10) / 3 * 4;

  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(5);

  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec
  private CommandSpec spec;

  @Parameters(paramLabel = "TABLE", description = "A name that 'paxos tables' lists.")
  private String table = "";

  @Option(
      names = "--index",
      paramLabel = "NAME",
      description = "Scans this index of the table. The prefix and the bounds are then its values.")
  private @Nullable String index;

  @Option(
      names = "--prefix",
      paramLabel = "KEY",
      description =
          "Only the keys whose first components are exactly those of this JSON array. If the keys"
              + " are texts, a plain text selects all that begin with it. A date selects all times of that day, in UTC.")
  private @Nullable String prefix;

  @Option(
      names = "--from",
      paramLabel = "KEY",
      description = "Only this key and higher ones. Its first components are enough.")
  private @Nullable String from;

  @Option(names = "--to", paramLabel = "KEY", description = "Only the keys below this one.")
  private @Nullable String to;

  @Option(names = "--reverse", description = "Begins with the highest key.")
  private boolean isReverse;

  @Option(
      names = "--limit",
      paramLabel = "ROWS",
      description = "Ends after so many rows. Default: all.")
  private long limit = Long.MAX_VALUE;

  @Option(names = "--count", description = "Prints only the number of the rows.")
  private boolean isCount;

  @Mixin private final FormatOption format = new FormatOption();
  @Mixin private final RowPaths member = new RowPaths();

  private long rows;

  @Override
  public Integer call() throws Failure, IOException, InterruptedException {
    if (limit < 1) {
      throw new Failure(
          FileCommands.USAGE, "--limit must be at least 1; leave it out for all rows");
    } else if (isCount && limit != Long.MAX_VALUE) {
      throw new Failure(FileCommands.USAGE, "--count counts the whole range; remove --limit");
    } else if (isCount && format.name() != null) {
      throw new Failure(FileCommands.USAGE, "--count prints only a number; remove --format");
    }
    boolean isText = format.wantsTable(member);
    try {
      if (!scan(isText)) {
        return CLOSED_PIPE;
      }
    } catch (Failure e) {
      if (rows > 0) {
        note("the scan is incomplete; it has ended after " + TextFormat.count(rows, "row"));
      }
      throw e;
    }
    if (isCount) {
      spec.commandLine().getOut().println(member.isJson() ? "{\"count\":" + rows + "}" : rows);
    } else if (isText && rows == 0) {
      note("no rows");
    }
    return 0;
  }

  /** Returns false if the reader of a pipe has had enough, as {@code head} does. */
  private boolean scan(boolean isText) throws Failure, IOException, InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    long reportedNanos = System.nanoTime();
    String next = null;
    do {
      HttpResponse<String> page = member.get(pathAfter(next), isText);
      if (!isCount && !format.print(out, page)) {
        if (Files.isRegularFile(Path.of("/dev/stdout"))) {
          throw new IOException("cannot write the output, which is incomplete; check its disk");
        }
        return false;
      }
      rows += page.headers().firstValueAsLong("Paxos-Count").orElseThrow();
      next = page.headers().firstValue("Paxos-Next").orElse(null);
      if ((isCount || !isText) && System.nanoTime() - reportedNanos > PROGRESS_NANOS) {
        reportedNanos = System.nanoTime();
        note(TextFormat.count(rows, "row") + " so far");
      }
    } while (next != null && rows < limit);
    return true;
  }

  private String pathAfter(@Nullable String position) throws Failure {
    if (position != null && position.length() > MAX_POSITION) {
      throw new Failure(
          Endpoint.REJECTED,
          "a scan cannot go on after a key or an indexed value of more than 64 KiB; begin at a"
              + " key beyond the last row, or run 'paxos backup' and then 'paxos export' on that file");
    }
    Map<String, @Nullable String> parameters = new LinkedHashMap<>();
    parameters.put("index", index);
    parameters.put("prefix", prefix);
    parameters.put("from", from);
    parameters.put("to", to);
    parameters.put("after", position);
    if (!isCount) {
      parameters.put("format", format.name());
      parameters.put("reverse", Boolean.toString(isReverse));
      parameters.put("limit", Long.toString(Math.min(limit - rows, Integer.MAX_VALUE)));
    }
    return RowPaths.path(table, isCount ? "count" : "rows", parameters);
  }

  private void note(String text) {
    spec.commandLine().getErr().println(text);
  }
}
