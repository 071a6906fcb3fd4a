package io.github.multipaxos.cli.file;

import io.github.multipaxos.log.tool.TextFormat;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.Decree.CommandBatch;
import io.github.multipaxos.model.Decree.Noop;
import io.github.multipaxos.model.Decree.StopSign;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Compacted;
import io.github.multipaxos.record.LogRecord.Installed;
import io.github.multipaxos.record.LogRecord.Learnt;
import io.github.multipaxos.record.LogRecord.Promised;
import io.github.multipaxos.record.LogRecord.Voted;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A log record in readable form. All subcommands print records through this class, so a new kind of
 * record needs a change only here.
 *
 * @param kind the kind of the record
 * @param slot the slot of the record; null if it has none
 * @param ballot the ballot of the record; null if it has none
 * @param decree the decree of the record; null if it has none
 * @param more the raw text of a record of an unrecognized kind; otherwise empty
 */
record RecordSummary(
    String kind,
    @Nullable Long slot,
    @Nullable Ballot ballot,
    @Nullable Decree decree,
    String more) {

  static RecordSummary of(LogRecord record) {
    if (record instanceof Promised promised) {
      return new RecordSummary("promised", null, promised.ballot(), null, "");
    } else if (record instanceof Voted voted) {
      return new RecordSummary(
          "voted", voted.slot(), voted.vote().ballot(), voted.vote().decree(), "");
    } else if (record instanceof Learnt learnt) {
      return new RecordSummary("learnt", learnt.slot(), null, learnt.decree(), "");
    } else if (record instanceof ChosenThrough chosen) {
      return new RecordSummary("chosen through", chosen.slot(), null, null, "");
    } else if (record instanceof Installed installed) {
      return new RecordSummary("installed snapshot", installed.slot(), null, null, "");
    } else if (record instanceof Compacted compacted) {
      return new RecordSummary("compacted through", compacted.throughSlot(), null, null, "");
    }
    return new RecordSummary("other", null, null, null, record.toString());
  }

  private static String textOf(Decree decree) {
    if (decree instanceof CommandBatch batch) {
      int count = batch.commands().size();
      long bytes = batch.commandList().payloadBytes();
      return "batch of "
          + TextFormat.count(count, "command")
          + ", "
          + TextFormat.count(bytes, "byte");
    } else if (decree instanceof Noop) {
      return "no-op";
    } else if (decree instanceof StopSign sign) {
      return "stop sign, epoch "
          + sign.next().epoch()
          + " has the voters "
          + sign.next().membership().voters()
          + " and the learners "
          + sign.next().membership().learners();
    }
    return decree.toString();
  }

  /** Returns the commands in the record's decree; empty if the record has no command batch. */
  List<Command> commands() {
    return decree instanceof CommandBatch batch ? batch.commands() : List.of();
  }

  /**
   * Adds the record's fields to a map for JSON output.
   *
   * @param payload whether the bytes of commands are added, in hex
   * @param content returns the further fields of a command
   */
  void addTo(
      Map<String, Object> data,
      boolean payload,
      Function<Command, Map<String, @Nullable Object>> content) {
    data.put("record", kind);
    if (slot != null) {
      data.put("slot", slot);
    }
    if (ballot != null) {
      data.put("ballot", ballot.toString());
    }
    if (decree != null) {
      data.put("decree", textOf(decree));
    }
    if (payload && decree instanceof CommandBatch) {
      data.put("commands", commands().stream().map(it -> dataOf(it, content.apply(it))).toList());
    }
    if (!more.isEmpty()) {
      data.put("text", more);
    }
  }

  private static Map<String, @Nullable Object> dataOf(
      Command command, Map<String, @Nullable Object> content) {
    Map<String, @Nullable Object> data = new LinkedHashMap<>();
    data.put("id", command.id().toString());
    data.put("payload", HexFormat.of().formatHex(command.payload().toArray()));
    data.putAll(content);
    return data;
  }

  /** Returns the record as one line of text. */
  String text() {
    StringJoiner text = new StringJoiner(" ").add(kind);
    if (slot != null) {
      text.add("slot=" + slot);
    }
    if (ballot != null) {
      text.add("ballot=" + ballot);
    }
    if (decree != null) {
      text.add(textOf(decree));
    }
    if (!more.isEmpty()) {
      text.add(more);
    }
    return text.toString();
  }
}
