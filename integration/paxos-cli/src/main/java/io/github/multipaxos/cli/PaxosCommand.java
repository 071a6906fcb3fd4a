package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.cli.file.KnownCodecs;
import io.github.multipaxos.operations.json.Json;
import io.github.multipaxos.operations.jvm.NameCache;
import io.github.multipaxos.operations.jvm.Signals;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.Slf4JLoggerFactory;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code paxos}. */
@Command(
    name = "paxos",
    mixinStandardHelpOptions = true,
    description = "Operates a cluster.",
    footer = {
      "",
      "If the cluster does not answer, begin with 'paxos status' on each node that still runs.",
      "",
      "In a script, add --json and check the exit code. Errors and progress go to the standard error stream, and their wording may change. With --json, a rejection is usually an object with the fields message and code. An argument @FILE reads further arguments from a file, in which # begins a comment. After config, get, scan and call, it is taken literally.",
      "",
      "Ending this command does not cancel a change that it has requested from the cluster. If a subcommand with --all or --in-place is interrupted, run it again.",
      "",
      "Examples:",
      "  paxos status                                  why does this node not answer?",
      "  paxos status --endpoint host-b:8081           and that one?",
      "  paxos get jobs 17                             what is in job 17?",
      "  paxos scan jobs --reverse --limit 5           and in the last five?",
      "  paxos call Retry '{\"job\":17}'                 send a request of the service",
      "  paxos members replace 3 4 host-d:7001         replace a lost machine",
      "  paxos transfer 2                              before maintenance of the leader",
      "  paxos backup shop.backup                      save the whole cluster",
      "  paxos backup --all shop-backups               save every group of a host",
      "  paxos restore shop.backup --to /data/new --cluster shop-2",
      "  paxos erase                                   wipe deleted data off all disks",
      "  paxos log verify /data/node                   look for damage",
      "  paxos log dump /data/node --contains ann      which commands mention ann?",
      "  paxos export shop.backup --to shop.jsonl      write the state as JSON Lines",
      "  paxos lock billing -- ./nightly.sh            run one such job at a time",
      "  source <(paxos generate-completion)           complete words in bash and zsh"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done; of 'status': the node is ready",
      "1:'status': the node is not ready; 'log', 'export': the log is damaged; 'erase': something remains; 'get', 'config', 'elect', 'revoke': there is none",
      "64:wrong arguments",
      "65:written by another release, in a format that a node of this one cannot open; 'migrate': there is nothing to migrate; 'export': only the application can read the state",
      "66:a file or directory does not exist, is in use, or cannot be read or written; 'recover': the directories are refused",
      "69:the node cannot be reached",
      "70:internal error of this command",
      "73:somebody else holds the lock, or has changed the entry",
      "74:the lock is lost, or may be",
      "75:rejected by the node, nothing was changed; the message says whether to retry",
      "76:the outcome is unknown; look before you retry",
      "77:not allowed: a password is missing, or the node does not allow changes or calls, or show rows"
    })
public final class PaxosCommand implements Callable<Integer> {

  /** The first words after which a command of the user may follow. */
  private static final String WITH_COMMAND = "lock|elect|@.+";

  @Spec private CommandSpec spec;

  private PaxosCommand() {}

  /** Runs the command and exits the process with its exit code. */
  public static void main(String[] arguments) {
    System.setProperty("slf4j.internal.verbosity", "ERROR"); // the jar contains no logger
    // Netty would notice that, and warn through java.util.logging, for instance on a machine
    // whose only network interface is the loopback.
    InternalLoggerFactory.setDefaultFactory(Slf4JLoggerFactory.INSTANCE);
    NameCache.disable();
    if (arguments.length > 0 && arguments[0].matches(WITH_COMMAND)) {
      Signals.take(Termination::onSignal);
    }
    FileOutputStream out = new FileOutputStream(FileDescriptor.out);
    CommandLine command = commandLine().setOut(new PrintWriter(out, false, StandardCharsets.UTF_8));
    System.exit(FileCommands.execute(command, quoteUsersWords(arguments)));
  }

  /**
   * Keeps {@code lock NAME -- curl -d @body} from reading {@code body} as a file of options, and
   * {@code config put KEY "$value"} from publishing a file. A key of {@code get} or {@code scan}
   * may begin with that sign too.
   */
  static String[] quoteUsersWords(String... arguments) {
    String[] words = arguments.clone();
    boolean takesData = words.length > 0 && words[0].matches("config|get|scan|call");
    int last = takesData ? 0 : List.of(words).indexOf("--");
    if (takesData || (last > 0 && words[0].matches(WITH_COMMAND))) {
      for (int i = last + 1; i < words.length; i++) {
        words[i] = words[i].startsWith("@") ? "@" + words[i] : words[i];
      }
    }
    return words;
  }

  /** Returns the command with its subcommands. */
  static CommandLine commandLine() {
    CommandLine paxos =
        new CommandLine(new PaxosCommand())
            .addSubcommand(new StatusCommand())
            .addSubcommand(new TablesCommand())
            .addSubcommand(new GetCommand())
            .addSubcommand(new ScanCommand())
            .addSubcommand(new RequestsCommand())
            .addSubcommand(new CallCommand())
            .addSubcommand(new OpenApiCommand())
            .addSubcommand(new MembersCommand())
            .addSubcommand(new LeadershipTransferCommand())
            .addSubcommand(new SnapshotCommand())
            .addSubcommand(new BackupCommand())
            .addSubcommand(new EraseCommand())
            .addSubcommand(new LockCommand())
            .addSubcommand(new LocksCommand())
            .addSubcommand(new RevokeCommand())
            .addSubcommand(new ElectCommand())
            .addSubcommand(new ConfigCommand())
            .addSubcommand(new InDoubtCommand())
            .addSubcommand(new GenerateCompletion());
    FileCommands.addTo(paxos, Json::of, new KnownCodecs());
    VersionOption.addTo(paxos);
    return paxos;
  }

  @Override
  public Integer call() {
    throw new ParameterException(
        spec.commandLine(),
        "missing subcommand: " + String.join(", ", spec.subcommands().keySet()));
  }
}
