package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.file.ReadOnlyDirectory;
import io.github.multipaxos.log.inspect.LogInspection;
import io.github.multipaxos.log.inspect.LogVisitor;
import io.github.multipaxos.log.tool.ReadProgress;
import io.github.multipaxos.log.tool.TeeVisitor;
import io.github.multipaxos.log.tool.TextFormat;
import io.github.multipaxos.node.replicated.CommandTrail;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The subcommands that inspect logs, and never write to them. */
@Command(
    name = "log",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    description = "Inspects the log of a node. Only reads: it neither writes, locks nor repairs.",
    footer = {
      "",
      "The log of a running node can be inspected; the output may then be slightly out of date. The"
          + " file formats are described in docs/internals/storage.md."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:intact, as far as it was read; a torn write at the end counts as intact",
      "1:damaged; each damaged place is reported",
      "64:wrong arguments",
      "65:not damaged, but written by another release in a format that a node of this one cannot open",
      "66:the directory does not exist, contains no log, or cannot be read",
      "70:internal error of this command"
    })
final class LogCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  private LogCommand() {}

  /** Returns the command with its subcommands. */
  static CommandLine commandLine(Function<Object, String> json, Decoders decoders) {
    return new CommandLine(new LogCommand())
        .addSubcommand(new Verify(new JsonOption(json)))
        .addSubcommand(new DumpRecords(new JsonOption(json), decoders))
        .addSubcommand(new Stat(new JsonOption(json)));
  }

  @Override
  public Integer call() {
    throw new ParameterException(spec.commandLine(), "missing subcommand: verify, dump or stat");
  }

  /** The subcommand that reports all damage. */
  @Command(
      name = "verify",
      description = {
        "Reports every damaged place, and a summary in the last line.",
        "",
        "Checks identity, segments, frames, checksums, sequence numbers and watermarks, and the"
            + " checksums of snapshots. Reports the file and offset of each damaged place, the"
            + " slots that may be affected, and what to do next. A torn write at the end of the log"
            + " is harmless, and reported as such.",
        ""
      })
  static final class Verify implements Callable<Integer> {

    @Spec private CommandSpec spec;
    @Mixin private DirectoryArgument directory;
    @Mixin private final JsonOption json;

    Verify(JsonOption json) {
      this.json = json;
    }

    @Override
    public Integer call() throws IOException {
      PrintWriter out = spec.commandLine().getOut();
      LogStatistics statistics = new LogStatistics();
      List<Map<String, Object>> found = new ArrayList<>();
      FindingLocator findings =
          new FindingLocator(json.isGiven() ? it -> found.add(it.data()) : it -> it.print(out));
      directory.walk(spec, new TeeVisitor(statistics, findings));
      statistics.missingSnapshot().ifPresent(new TeeVisitor(statistics, findings)::finding);
      findings.finish();
      Map<String, Object> data = directory.data(statistics);
      data.put("findings", found);
      json.print(out, data);
      json.printText(out, String.format("%s%n", statistics.summary()));
      return directory.exitCode(statistics);
    }
  }

  /** The subcommand that prints records. */
  @Command(
      name = "dump",
      description = {
        "Prints records or commands, one per line.",
        "",
        "A line contains the file, the offset of the record in it, the sequence number of the"
            + " frame, and the record. Damage is always reported, at its position in the log.",
        "",
        "To find the commands that changed an entry: paxos log dump DIR --contains KEY. Only those"
            + " with the status 'chosen' are known to have reached the state machine; see"
            + " docs/operate/data.md.",
        ""
      })
  static final class DumpRecords implements Callable<Integer> {

    @Spec private CommandSpec spec;
    @Mixin private DirectoryArgument directory;
    @Mixin private final JsonOption json;

    @Mixin private CommandSelection commands;
    @Mixin private CodecOption codec;
    private final Decoders decoders;

    @Option(
        names = "--from-slot",
        paramLabel = "SLOT",
        description = "Omits records of earlier slots, and records without a slot.")
    private @Nullable Long firstSlot;

    @Option(
        names = "--through-slot",
        paramLabel = "SLOT",
        description = "Omits records of later slots, and records without a slot.")
    private @Nullable Long throughSlot;

    @Option(
        names = "--payload",
        description =
            "Also prints the bytes of each command, in hex, and as JSON if its codec is known.")
    private boolean payload;

    @Option(
        names = "--limit",
        paramLabel = "COUNT",
        description =
            "Stops after this number of records or commands. The rest of the log is not checked.")
    private @Nullable Long limit;

    @Option(
        names = "--snapshots",
        description = "Lists snapshots instead of records, including one that is being fetched.")
    private boolean snapshots;

    DumpRecords(JsonOption json, Decoders decoders) {
      this.decoders = decoders;
      this.json = json;
    }

    @Override
    public Integer call() throws IOException {
      if (snapshots && commands.isGiven()) {
        throw new ParameterException(
            spec.commandLine(),
            "--snapshots lists files and no commands; 'paxos export' shows what a snapshot contains");
      } else if (commands.isGiven()) {
        return dumpCommands();
      }
      return snapshots ? listSnapshots() : dumpRecords();
    }

    private int listSnapshots() throws IOException {
      PrintWriter out = spec.commandLine().getOut();
      SnapshotStatistics list = new SnapshotStatistics();
      LogStatistics statistics = new LogStatistics();
      List<LocatedFinding> findings = new ArrayList<>();
      FindingLocator locator = new FindingLocator(findings::add);
      directory.inspect(
          spec,
          log -> log.walkSnapshots(new TeeVisitor(list, new TeeVisitor(statistics, locator))));
      locator.finish();
      if (json.isGiven()) {
        list.data().forEach(it -> json.print(out, it));
        findings.forEach(it -> json.print(out, it.data()));
      } else {
        list.print(out);
        findings.forEach(it -> it.print(out));
      }
      return directory.exitCode(statistics);
    }

    private int dumpRecords() throws IOException {
      RecordPrinter.RecordFilter records = selection();
      LogStatistics statistics = new LogStatistics();
      directory.inspect(
          spec,
          log -> {
            RecordPrinter printer =
                new RecordPrinter(
                    spec.commandLine().getOut(),
                    records,
                    json,
                    payload ? contentIn(log) : it -> Map.of());
            log.walk(new TeeVisitor(printer, statistics));
            noteLimit(printer.isAtLimit(), "record");
          });
      return directory.exitCode(statistics);
    }

    /** Returns what reads the commands of records, which come in the order of the files. */
    private Function<io.github.multipaxos.model.Command, Map<String, @Nullable Object>> contentIn(
        LogInspection log) throws IOException {
      StoredHeads heads = StoredHeads.read(log, new ReadOnlyDirectory(directory.directory()));
      CommandContent contents = contentsOf(heads);
      CommandTrail trail = new CommandTrail(heads.checkpoints(), contents::retryKey);
      return command -> {
        if (CommandTrail.isAnnouncement(command)) {
          trail.noteNames(command);
          Map<String, @Nullable Object> fields = new LinkedHashMap<>();
          CommandTrail.noteIn(command).ifPresent(it -> fields.put("note", it));
          return fields;
        }
        Map<String, @Nullable Object> fields =
            contents
                .read(command.payload().buffer(), trail.namesOf(command.id().origin()))
                .fields();
        fields.remove("hex"); // the payload has it
        return fields;
      };
    }

    private CommandContent contentsOf(StoredHeads heads) {
      return new CommandContent(decoders, codec.choice(), heads.kind(), this::note);
    }

    private int dumpCommands() throws IOException {
      RecordPrinter.RecordFilter slots = selection();
      commands.check(spec.commandLine());
      PrintWriter out = spec.commandLine().getOut();
      LogStatistics statistics = new LogStatistics();
      directory.inspect(
          spec,
          log -> {
            Path path = directory.directory();
            StoredHeads heads = StoredHeads.read(log, new ReadOnlyDirectory(path));
            CommandContent contents = contentsOf(heads);
            CommandTrail trail = new CommandTrail(heads.checkpoints(), contents::retryKey);
            CommandPrinter printer =
                new CommandPrinter(out, json, slots, commands, contents, trail);
            SlotOrder order = new SlotOrder(printer);
            LogVisitor progress = ReadProgress.of(path, "read", this::note);
            log.walk(
                new TeeVisitor(
                    new TeeVisitor(progress, statistics), new TeeVisitor(order, printer)));
            order.finish();
            printer.notes().forEach(this::note);
            noteLimit(printer.isAtLimit(), "command");
          });
      return directory.exitCode(statistics);
    }

    private void noteLimit(boolean isReached, String noun) {
      if (limit != null && isReached) {
        note("stopped after " + TextFormat.count(limit, noun) + " (--limit)");
      }
    }

    /** Prints a line for people, after all complete lines of the result. */
    private void note(String text) {
      spec.commandLine().getOut().flush();
      spec.commandLine().getErr().println(text);
    }

    private RecordPrinter.RecordFilter selection() {
      long first = requirePositive("--from-slot", firstSlot, 1);
      long through = requirePositive("--through-slot", throughSlot, Long.MAX_VALUE);
      if (first > through) {
        throw new ParameterException(
            spec.commandLine(), "--from-slot must not be above --through-slot");
      }
      boolean all = firstSlot == null && throughSlot == null;
      return new RecordPrinter.RecordFilter(
          first, through, all, requirePositive("--limit", limit, Long.MAX_VALUE), payload);
    }

    private long requirePositive(String name, @Nullable Long given, long otherwise) {
      if (given != null && given < 1) {
        throw new ParameterException(spec.commandLine(), name + " must be at least 1");
      }
      return given == null ? otherwise : given;
    }
  }

  /** The subcommand that prints statistics. */
  @Command(
      name = "stat",
      description = {
        "Prints to which node the log belongs, and statistics.",
        "",
        "Segments, frames, records by kind, first and last slot, highest promise, chosen prefix,"
            + " snapshots, torn write at the end, damaged places.",
        ""
      })
  static final class Stat implements Callable<Integer> {

    @Spec private CommandSpec spec;
    @Mixin private DirectoryArgument directory;
    @Mixin private final JsonOption json;

    Stat(JsonOption json) {
      this.json = json;
    }

    @Override
    public Integer call() throws IOException {
      LogStatistics statistics = new LogStatistics();
      directory.walk(spec, statistics);
      statistics.missingSnapshot().ifPresent(statistics::finding);
      PrintWriter out = spec.commandLine().getOut();
      json.print(out, directory.data(statistics));
      json.printText(out, statistics.table());
      return directory.exitCode(statistics);
    }
  }
}
