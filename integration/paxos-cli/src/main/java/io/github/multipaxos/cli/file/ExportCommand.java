package io.github.multipaxos.cli.file;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.log.format.LogFormat;
import io.github.multipaxos.log.tool.HostDirectory;
import io.github.multipaxos.log.tool.StoredData;
import io.github.multipaxos.log.tool.TextFormat;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.node.replicated.CommandTrail;
import io.github.multipaxos.node.state.Checkpoint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The subcommand that writes the state in a backup or a data directory as JSON Lines. */
@Command(
    name = "export",
    mixinStandardHelpOptions = true,
    description = {
      "Writes the state in a backup or a data directory as JSON Lines.",
      "",
      "It needs no class of the application for a TableMachine, a RecordMachine or the lock"
          + " service. The first line names the slot and the present names of renamed components, each further one has a row, and the last one"
          + " counts the rows. Of a directory it reads the newest snapshot, and fails if the log"
          + " has later commands. It only reads, also while a node is running. See"
          + " docs/operate/data.md.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  paxos export bank.backup --to bank.jsonl",
      "  paxos export bank.backup | grep '\"key\":\"ann\"'"
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:exported",
      "1:exported from an intact snapshot, but other files of the directory are damaged",
      "64:wrong arguments",
      "65:the state has a format that only its application, or a later release, can read",
      "66:the source is missing, damaged, not migrated or without a snapshot of its last command, or the output cannot be written",
      "70:internal error of this command"
    })
final class ExportCommand implements Callable<Integer> {

  /** Begins the names of the library's own tables, which keep results and keys of deleted rows. */
  private static final String HIDDEN = "paxos:";

  private final Decoders decoders;

  @SuppressWarnings("NullAway.Init") // picocli sets it
  @Spec
  private CommandSpec spec;

  @Mixin private final CodecOption codec = new CodecOption();
  @Mixin private final JsonOption json;

  @Parameters(
      paramLabel = "SOURCE",
      description = "A backup, the backups of a host, or the data directory of a node or a host.")
  private Path source = Path.of("");

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description = "The group of a host to export; by default its main group.")
  private @Nullable String group;

  @Option(
      names = "--to",
      paramLabel = "FILE",
      description =
          "Writes a new file, which only its owner can read, and which appears only when it is"
              + " complete. Default: the standard output.")
  private @Nullable Path target;

  private final UnfinishedMigrations migrations = new UnfinishedMigrations();
  private long rows;

  ExportCommand(JsonOption json, Decoders decoders) {
    this.json = json;
    this.decoders = decoders;
  }

  @Override
  public Integer call() throws IOException, Failure {
    if (codec.choice() == CodecOption.Choice.HEX) {
      throw new ParameterException(
          spec.commandLine(), "hex has no rows; use --codec cbor or locks");
    }
    try (ExportOutput out =
        target == null || target.toString().equals("-")
            ? ExportOutput.to(spec.commandLine().getOut())
            : ExportOutput.to(target)) {
      StoredData data = StoredData.open(source, group, this::note);
      data.damage().forEach(this::note);
      requireSnapshot(data);
      HostDirectory host = new HostDirectory(source);
      if (group == null && !host.others().isEmpty()) {
        note(host.describe() + "; only main is read, so repeat with --group for the others");
      }
      export(data, out);
      return data.damage().isEmpty() ? 0 : LogStatistics.DAMAGED;
    } catch (ExportOutput.Closed e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private static void requireSnapshot(StoredData data) throws IOException, Failure {
    if (data.hasStore()) {
      throw StateRows.ofStore(data.path().toString());
    } else if (data.newestSnapshot() == 0) {
      throw withoutPresentRows(data, "no intact snapshot");
    } else if (hasLaterCommands(data)) {
      throw withoutPresentRows(
          data, "commands after its newest snapshot, of slot " + data.newestSnapshot());
    }
  }

  /** Even a tick or the end of a session may change rows, and a vote may be acknowledged. */
  private static boolean hasLaterCommands(StoredData data) throws IOException {
    List<Decree> votes = data.openVotes();
    if (data.lastSlot() > data.chosenThrough() + votes.size() // the log has a gap
        || votes.stream().anyMatch(ExportCommand::reachesApplication)) {
      return true;
    }
    AtomicBoolean isFound = new AtomicBoolean();
    data.readDecrees(
        data.newestSnapshot(),
        (slot, decree) -> {
          isFound.set(reachesApplication(decree));
          return !isFound.get();
        });
    return isFound.get();
  }

  private static boolean reachesApplication(Decree decree) {
    return decree instanceof Decree.CommandBatch batch
        && !batch.commands().stream().allMatch(CommandTrail::isAnnouncement);
  }

  private static IOException withoutPresentRows(StoredData data, String problem)
      throws IOException {
    return new IOException(
        ("%s has %s, and only the application can apply the log. For the present rows, run 'paxos"
                + " backup now.backup%s' and then 'paxos export now.backup'. If the cluster is"
                + " down, start it first; if its majority is lost, see 'paxos recover --help'")
            .formatted(data.path(), problem, groupOption(data)));
  }

  /** Returns what a backup needs to find the same group, if its host has several. */
  private static String groupOption(StoredData data) throws IOException {
    Path directory = data.path().toAbsolutePath().normalize();
    Path parent = directory.getParent();
    if (parent != null && parent.endsWith(LogFormat.GROUPS)) {
      return " --group " + directory.getFileName();
    }
    return new HostDirectory(directory).others().isEmpty() ? "" : " --group " + HostDirectory.MAIN;
  }

  private void export(StoredData data, ExportOutput out) throws IOException, Failure {
    long slot = data.newestSnapshot();
    if (data.readSnapshot(slot, in -> isCheckedAssumption(open(data, in)))) {
      note(CodecOption.ASSUMES_LOCKS);
    }
    Map<String, Object> summary = data.readSnapshot(slot, in -> write(data, open(data, in), out));
    // Only now has the checksum confirmed what was read.
    Map<String, Object> end = new LinkedHashMap<>(Map.of("rows", rows));
    migrations.addTo(end);
    out.line(json.text(Map.of("end", end)));
    out.finish();
    if (target != null && !target.toString().equals("-")) {
      summary.putAll(end);
      json.print(spec.commandLine().getOut(), summary);
    }
    note(
        "exported %s of slot %d (%s)"
            .formatted(TextFormat.count(rows, "row"), slot, summary.get("time")));
    migrations.notes().forEach(this::note);
  }

  private StateRows open(StoredData data, InputStream snapshot) throws Failure {
    return StateRows.open(data.path().toString(), snapshot, decoders, codec.choice());
  }

  /** Reads all of a state whose codec is only assumed, so that no row of another is printed. */
  private static boolean isCheckedAssumption(StateRows state) throws Failure {
    if (state.isAssumed()) {
      state.read(row -> {});
    }
    return state.isAssumed();
  }

  private Map<String, Object> write(StoredData data, StateRows state, ExportOutput out)
      throws Failure {
    Checkpoint head = state.head();
    Map<String, Object> header = new LinkedHashMap<>();
    header.put("cluster", data.cluster().name());
    header.put("slot", head.slot());
    header.put("time", TextFormat.time(Instant.ofEpochMilli(head.timeMillis())));
    header.put("logGoesFurther", data.lastSlot() > head.slot());
    header.put("lastSlot", data.lastSlot());
    if (!data.damage().isEmpty()) {
      header.put("isDamaged", true); // the log may have gone further than it seems
    }
    if (!state.presentNames().isEmpty()) {
      header.put("presentNames", state.presentNames());
    }
    out.line(json.text(Map.of("export", header)));
    state.read(
        row -> {
          migrations.see(row);
          if (!String.valueOf(row.get("table")).startsWith(HIDDEN)) {
            out.line(json.text(row));
            rows++;
          }
        });
    return header;
  }

  private void note(String text) {
    spec.commandLine().getOut().flush();
    spec.commandLine().getErr().println(text);
  }
}
