package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.operations.text.TerminalText;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names a group of a host. A lone node counts as a host with the group main. */
final class GroupOption {

  private static final String MAIN = "main";
  private static final int MAX_NAMES = 20;

  @Option(
      names = "--group",
      paramLabel = "NAME",
      description =
          "On a host with several groups, the group. 'paxos status' lists them. Default: the main group, but a backup, an erasure or a change of the members needs this option or --all.")
  private @Nullable String name;

  /**
   * The groups at an endpoint.
   *
   * @param isHost false for a lone node
   */
  record Groups(boolean isHost, List<String> names) {

    static Groups of(Endpoint node) throws Failure, IOException, InterruptedException {
      HttpResponse<String> answer = node.get(Endpoint.GROUP_NAMES);
      if (answer.headers().firstValue(OperationsServer.GROUPS_HEADER).isEmpty()) {
        return new Groups(false, List.of(MAIN));
      }
      List<String> names = answer.body().lines().toList();
      // The names become parts of URLs and of file names.
      if (!names.stream().allMatch(it -> it.matches("[A-Za-z0-9][A-Za-z0-9._-]*"))) {
        throw new Failure(
            Endpoint.UNREACHABLE, "the answer is not a list of groups; check --endpoint");
      }
      return new Groups(true, names);
    }

    boolean hasMain() {
      return names.contains(MAIN);
    }

    /** Returns what precedes the paths of a group. */
    String prefix(String group) {
      return isHost ? "/groups/" + group : "";
    }

    String list() {
      return String.join(", ", names.stream().limit(MAX_NAMES).toList())
          + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }
  }

  /** Returns what precedes the paths of the chosen group; nothing if none was chosen. */
  String prefix(Endpoint node) throws Failure, IOException, InterruptedException {
    if (name == null) {
      return "";
    }
    Groups groups = Groups.of(node);
    Optional<String> found =
        groups.names().stream().filter(name.strip()::equalsIgnoreCase).findAny();
    if (found.isEmpty()) {
      throw new Failure(
          FileCommands.USAGE,
          "there is no group '"
              + TerminalText.line(name)
              + (groups.isHost()
                  ? "' on this host; it has [" + groups.list() + "]"
                  : "': this node is not a host. Leave out --group, or check --endpoint"));
    }
    return groups.prefix(found.get());
  }

  /** Like {@link #prefix}, for a command whose success could be taken for that of all groups. */
  String requiredPrefix(Endpoint node) throws Failure, IOException, InterruptedException {
    if (name == null) {
      Groups groups = Groups.of(node);
      if (!groups.names().equals(List.of(MAIN))) {
        throw new Failure(
            FileCommands.USAGE,
            "nothing was done: this host has the groups ["
                + groups.list()
                + "]. Add --all, or --group NAME for only one");
      }
    }
    return prefix(node);
  }

  /** Returns the groups for {@code --all}. */
  Groups all(Endpoint node) throws Failure, IOException, InterruptedException {
    if (name != null) {
      throw new Failure(FileCommands.USAGE, "give either --all or --group");
    }
    Groups groups = Groups.of(node);
    if (groups.names().isEmpty()) {
      throw new Failure(Endpoint.REJECTED, "this host has not started a group yet; retry later");
    }
    return groups;
  }
}
