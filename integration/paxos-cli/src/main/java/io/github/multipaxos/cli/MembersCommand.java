package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommand that lists the members, and changes them. */
@Command(
    name = "members",
    mixinStandardHelpOptions = true,
    description = {
      "Lists the members, or changes them.",
      "",
      "All edits of one command are one change. Start new nodes first, with an empty data directory"
          + " and an id that no node has had. The command ends when the new members hold"
          + " everything. It is rejected if it adds a voter that is listed already and"
          + " does not connect.",
      "",
      "A host has a member id of its own in each group: the host 3 may be the member 10003. With --group, use the ids that 'paxos members --group NAME' prints.",
      ""
    },
    footer = {
      "",
      "Edits:",
      "  add ID HOST:PORT                  a member that votes",
      "  replace OLD-ID NEW-ID HOST:PORT   a lost machine by a new one",
      "  remove ID                         a member, whether it runs or not",
      "  learner ID HOST:PORT              a member that does not vote",
      "  witness ID HOST:PORT              a voter without a state machine",
      "  votes ID NUMBER                   how many votes a member has",
      "  priority ID NUMBER                the highest priority leads",
      "  quorums PREPARE ACCEPT            votes needed to lead, and to write",
      "  upgrade                           use what the new release adds; no member can go back",
      "",
      "Examples:",
      "  paxos members",
      "  paxos members add 4 host-d:7001 add 5 host-e:7001",
      "  paxos members --all replace 3 4 host-d:7001",
      "  paxos members --dry-run remove 3",
      "",
      "Ending this command does not cancel the change. While 'replace 3 4 host-d:7001'"
          + " waits, these edits amend it:",
      "  remove 4 add 3 host-c:7001        cancel it, and keep 3",
      "  remove 4 remove 3                 go on without 3 and without 4",
      "  replace 4 5 host-e:7001           use 5 in place of 4",
      "  replace 3 4 HOST:PORT             correct the address of 4"
    })
final class MembersCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @Mixin private Endpoint node;
  @Mixin private final GroupOption group = new GroupOption();

  @Option(names = "--dry-run", description = "Show what the change would lead to.")
  private boolean isPreview;

  @Option(
      names = "--all",
      description =
          "On a host, change every group, with the ids of hosts. Repeat the command if it fails.")
  private boolean isAll;

  @Parameters(arity = "0..*", paramLabel = "EDIT", description = "See below.")
  private List<String> edits = List.of();

  private String lastProgress = "";

  @Override
  public Integer call() throws Exception {
    PrintWriter out = spec.commandLine().getOut();
    boolean isAllOfHost = isAll && group.all(node).isHost();
    if (edits.isEmpty()) {
      out.println(node.get(group.prefix(node) + "/members").body().strip());
      return 0;
    }
    String path = isPreview ? "/members/preview" : "/members";
    if (isAllOfHost) {
      out.println(node.post("/all" + path, edits, this::showProgressOfAll).strip());
    } else {
      String prefix = group.requiredPrefix(node);
      out.println(node.post(prefix + path, edits, () -> showProgress(prefix)).strip());
    }
    return 0;
  }

  private void showProgressOfAll() throws Failure, IOException, InterruptedException {
    show(
        ProgressText.waitIn(node.get("/members").body())
            .orElse("waiting for the groups; 'paxos status' says what they need"));
  }

  private void showProgress(String prefix) throws Failure, IOException, InterruptedException {
    HttpResponse<String> ready = node.get(prefix + "/ready");
    if (ready.statusCode() == 200) {
      ProgressText.waitIn(node.get(prefix + "/members").body()).ifPresent(this::show);
    } else {
      show(whileNotReady(ready.body()));
    }
  }

  /** Prints what the change waits for, whenever that changes. */
  private void show(String progress) {
    if (!progress.equals(lastProgress)) {
      spec.commandLine().getErr().println(progress);
      spec.commandLine().getErr().flush();
      lastProgress = progress;
    }
  }

  /** A node is also not ready when the change has removed it, which is no reason for concern. */
  private static String whileNotReady(String health) {
    return ProgressText.saysRemoved(health)
        ? "waiting for the remaining members to confirm the change; this node has left the cluster"
        : "waiting for the cluster; the change may be made later, even if you end this command: "
            + health.lines().skip(1).collect(Collectors.joining("; "));
  }
}
