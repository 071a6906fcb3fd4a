package io.github.multipaxos.cli;

import io.github.multipaxos.Grant;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.Election;
import io.github.multipaxos.coordination.Leader;
import io.github.multipaxos.coordination.LockInfo;
import io.github.multipaxos.operations.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommand that stands for election, or shows the leader. */
@Command(
    name = "elect",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    customSynopsis = {
      "paxos elect NAME [--watch] [OPTIONS]",
      "       paxos elect NAME --value TEXT [OPTIONS] [-- COMMAND [ARGUMENT...]]"
    },
    description = {
      "Shows the leader of an election of coordination servers, or stands for it.",
      "",
      "A candidate runs its command while it leads, as 'paxos lock' does. If it may have lost the"
          + " lead, it ends the command and stands again. It resigns when the command ends by"
          + " itself, and exits with its code. Without a command it stands until it is terminated.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  paxos elect cron --value host-a:8080 -- ./scheduler",
      "  paxos elect cron            prints host-a:8080; exit code 1 if nobody leads",
      "  paxos elect cron --watch    a line for each leader, an empty one for none"
    })
final class ElectCommand extends ServiceCommand {

  @Parameters(index = "0", paramLabel = "NAME", description = "The name of the election.")
  private String name = "";

  @Parameters(
      index = "1..*",
      paramLabel = "COMMAND",
      description = "The program and its arguments, after --.")
  private List<String> command = new ArrayList<>();

  @Option(
      names = "--value",
      paramLabel = "TEXT",
      description = "Stand for election. Others see this text, usually an address, while it leads.")
  private @Nullable String value;

  @Option(names = "--watch", description = "Print every new leader.")
  private boolean isWatching;

  @Option(names = "--json", description = "Print the leader as JSON, with its token.")
  private boolean isJson;

  @Mixin private final HolderOptions holder = new HolderOptions();

  @Override
  ClientOptions session(ClientOptions options) {
    return holder.session(options);
  }

  @Override
  int run(Coordination cluster, Termination termination) throws Failure {
    requireAfterDashes(command);
    if (value == null && !command.isEmpty()) {
      throw new IllegalArgumentException("a candidate needs --value, for example its address");
    } else if (value != null && isWatching) {
      throw new IllegalArgumentException("give either --value or --watch");
    }
    Election election = cluster.election(name).withLockDelay(holder.lockDelay());
    Duration patience = value != null || isWatching ? Servers.FOREVER : Duration.ZERO;
    Optional<Leader> leader = servers.insist(election::leader, patience, termination, this::say);
    if (value != null) {
      requireOnePermit(servers.insist(() -> cluster.locks(name), patience, termination, this::say));
      leader.ifPresent(it -> say("'" + name + "' is led by " + it.value() + "; waiting"));
      return stand(election, value, termination);
    } else if (isWatching) {
      return watch(election, termination);
    } else if (leader.isEmpty() && !isJson) {
      throw new Failure(ABSENT, "nobody leads '" + name + "'");
    }
    print(line(leader));
    return leader.isPresent() ? 0 : ABSENT;
  }

  /** A campaign would try again and again, and say why only in a log. */
  private void requireOnePermit(List<LockInfo> locks) {
    if (locks.stream().anyMatch(it -> it.name().equals(name) && it.permits() != 1)) {
      throw new IllegalArgumentException(
          "'" + name + "' is in use as a semaphore; use another name");
    }
  }

  private String line(Optional<Leader> leader) {
    if (!isJson) {
      return leader.map(Leader::value).orElse("");
    }
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", name);
    leader.ifPresent(
        it -> {
          json.put("value", it.value());
          json.put("token", it.token());
        });
    return Json.of(json);
  }

  private int watch(Election election, Termination termination) throws Failure {
    CompletableFuture<Integer> end = new CompletableFuture<>();
    election.watch(
        leader -> {
          if (!print(line(leader))) {
            end.complete(0);
          }
        },
        failure -> onWatchFailure(failure, end));
    return servers.await(end, termination);
  }

  private int stand(Election election, String text, Termination termination) throws Failure {
    Job job = holder.job(name, command, this, termination);
    CompletableFuture<Integer> end = new CompletableFuture<>();
    Object term = new Object();
    election.campaign(
        text,
        grant -> {
          synchronized (term) {
            if (!end.isDone()) {
              lead(grant, job, end);
            }
          }
        },
        failure -> {
          if (failure instanceof RefusedException refusal && refusal.isDenied()) {
            end.completeExceptionally(failure);
          }
        });
    if (!termination.await(end)) {
      synchronized (term) { // the command keeps the lead until it has ended
        end.complete(Termination.SIGNALLED);
      }
    }
    return servers.result(end);
  }

  private void lead(Grant grant, Job job, CompletableFuture<Integer> end) {
    say("leads '" + name + "' with token " + grant.token());
    Runnable onLoss = () -> say("may have lost the lead of '" + name + "'; standing again");
    if (command.isEmpty()) {
      var _ = grant.lost().thenRun(() -> sayUnlessDone(end, onLoss));
      return;
    }
    try {
      OptionalInt exitCode = job.run(grant, grant.lost());
      exitCode.ifPresentOrElse(end::complete, onLoss);
      if (exitCode.isEmpty()) {
        grant.close(); // the doubt may have been too short for the election to notice
      }
    } catch (Failure | RuntimeException e) {
      end.completeExceptionally(e);
    }
  }

  private static void sayUnlessDone(Future<?> end, Runnable message) {
    if (!end.isDone()) {
      message.run();
    }
  }
}
