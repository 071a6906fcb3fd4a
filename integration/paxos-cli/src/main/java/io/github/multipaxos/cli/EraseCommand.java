package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.operations.text.TerminalText;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The subcommand that removes deleted data from the files of all members. */
@Command(
    name = "erase",
    mixinStandardHelpOptions = true,
    description = {
      "Removes what the state no longer contains from the files of every member.",
      "",
      "First delete the data with a command of your application. Each member then writes two new"
          + " snapshots, and deletes its older ones and its log so far, so those commands can no"
          + " longer be shown or replayed. The state stays as it is, and the cluster goes on serving."
          + " Backups keep what they have.",
      "",
      "Exits with 0 if nothing remains, and with 1 if the answer names something that is not erased."
          + " It is always safe to repeat the command.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  paxos erase",
      "  paxos erase --all        every group of a host",
      "  paxos erase --status     has the member that was down finished?"
    })
final class EraseCommand implements Callable<Integer> {

  private static final int INCOMPLETE = 1;

  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec
  private CommandSpec spec;

  @Mixin private final Endpoint node = new Endpoint();
  @Mixin private final GroupOption group = new GroupOption();

  @Option(names = "--all", description = "On a host, erase in every group, one after the other.")
  private boolean isAll;

  @Option(
      names = "--set-aside",
      description =
          "Also delete the earlier logs in .retired of each data directory. They may be the last"
              + " copy of commands that a recovery has left out.")
  private boolean includesSetAside;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "How long to wait for members that are at work, such as 30m. Default: 10m.")
  private @Nullable String timeout;

  @Option(
      names = "--status",
      description =
          "Begin no erasure, and only say who has yet to finish the last one that this node knows of.")
  private boolean isStatus;

  private String lastProgress = "";

  @Override
  public Integer call() throws Exception {
    PrintWriter out = spec.commandLine().getOut();
    if (!isAll) {
      HttpResponse<String> answer = ask(group.requiredPrefix(node));
      out.println(answer.body().strip());
      return answer.statusCode() == 200 ? 0 : INCOMPLETE;
    }
    GroupOption.Groups groups = group.all(node);
    StringJoiner json = new StringJoiner(",");
    List<String> incomplete = new ArrayList<>();
    for (String name : groups.names()) {
      String text;
      try {
        HttpResponse<String> answer = ask(groups.prefix(name));
        text = answer.body().strip();
        if (answer.statusCode() != 200) {
          incomplete.add(name);
        }
      } catch (Failure e) {
        if (e.exitCode() != Endpoint.REJECTED && e.exitCode() != Endpoint.UNKNOWN) {
          throw e;
        }
        incomplete.add(name); // the other groups need not wait for this one
        text = textOf(e);
      }
      if (node.isJson()) {
        json.add(Json.of(name) + ":" + text);
      } else {
        text.lines().forEach(line -> out.println(name + ": " + line));
        out.flush();
      }
    }
    if (node.isJson()) {
      out.println("{\"complete\":" + incomplete.isEmpty() + ",\"groups\":{" + json + "}}");
    } else if (!incomplete.isEmpty()) {
      out.println("not complete in " + new GroupOption.Groups(true, incomplete).list());
    }
    return incomplete.isEmpty() ? 0 : INCOMPLETE;
  }

  /** The node's own refusals are JSON already, if that was asked for. */
  private String textOf(Failure failure) {
    String text = String.valueOf(failure.getMessage());
    if (!node.isJson()) {
      return "not erased: " + TerminalText.line(text);
    }
    return text.startsWith("{") ? text : Json.of(Map.of("message", text));
  }

  private HttpResponse<String> ask(String prefix)
      throws Failure, IOException, InterruptedException {
    String path = prefix + Endpoint.ERASE;
    if (isStatus) {
      return node.get(path);
    }
    List<String> words = new ArrayList<>(includesSetAside ? List.of("set-aside") : List.of());
    if (timeout != null) {
      words.addAll(List.of("timeout", timeout.replaceAll("\\s", "")));
    }
    return node.postWithStatus(path, words, () -> showProgress(path));
  }

  private void showProgress(String path) throws Failure, IOException, InterruptedException {
    HttpResponse<String> answer = node.get(path);
    String progress =
        answer.statusCode() == 200 ? "waiting for the cluster" : answer.body().strip();
    if (!progress.equals(lastProgress)) {
      spec.commandLine().getErr().println(progress);
      spec.commandLine().getErr().flush();
      lastProgress = progress;
    }
  }
}
