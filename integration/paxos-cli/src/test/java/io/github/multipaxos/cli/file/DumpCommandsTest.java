package io.github.multipaxos.cli.file;

import static io.github.multipaxos.log.fixture.TestRecords.learnt;
import static io.github.multipaxos.log.fixture.TestRecords.voted;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.fixture.CheckedLog;
import io.github.multipaxos.log.inspect.LogFrame;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterId;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.guard.ClusterNote;
import io.github.multipaxos.record.LogRecord;
import io.github.multipaxos.record.LogRecord.ChosenThrough;
import io.github.multipaxos.record.LogRecord.Installed;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionRequest;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** {@code log dump --commands} says what has become of each command. */
class DumpCommandsTest {

  private static final NodeId NODE = NodeId.of(1);

  @TempDir private Path data;

  private void write(LogRecord... records) throws IOException {
    try (FileLog log = FileLog.in(data, CheckedLog.SMALL)) {
      log.open(new ClusterId("shop"), NODE, Set.of(NODE), record -> {}, (reason, cause) -> {});
      log.facts()
          .orElseThrow()
          .put("kind", "\1owning-sessions/plain".getBytes(StandardCharsets.US_ASCII));
      log.append(List.of(records), () -> {});
    }
  }

  private List<String> dump(String... options) {
    return dumpAs("--commands", options);
  }

  private List<String> dumpAs(String form, String... options) {
    StringWriter out = new StringWriter();
    CommandLine paxos =
        FileCommands.addTo(new CommandLine(CommandSpec.create()), String::valueOf)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(new StringWriter()));
    Stream<String> words = Stream.of("log", "dump", data.toString(), form);
    assertThat(
            FileCommands.execute(
                paxos, Stream.concat(words, Stream.of(options)).toArray(String[]::new)))
        .isZero();
    return out.toString().lines().toList();
  }

  private static LogRecord chosen(long slot, long id, SessionRequest<String> request) {
    Bytes bytes = Bytes.wrap(SessionRequest.codec(Codec.strings()).encode(request));
    Command command = new Command(new CommandId(NODE, 1, id), bytes);
    return new LogRecord.Learnt(slot, new Decree.CommandBatch(slot * 1000, 0, List.of(command)));
  }

  private static SessionRequest<String> exec(long sequence, long acknowledged) {
    return SessionRequest.of(
        42, new SessionCommand.Exec<>(new SessionId(1, 0), sequence, acknowledged, "a"));
  }

  @Test
  void marksDuplicatesAndRetriesAndHidesTicks() throws IOException {
    write(
        chosen(1, 1, exec(1, 0)),
        chosen(2, 1, exec(1, 0)),
        chosen(3, 2, exec(1, 0)),
        chosen(4, 3, SessionRequest.tick()),
        chosen(6, 4, exec(2, 1)),
        new ChosenThrough(6));

    assertThat(dump())
        .containsExactly(
            "{slot=1, time=1970-01-01T00:00:01.000Z, status=chosen, id=1/1/1, session=1-0, sequence=1, hex=61}",
            "{slot=2, time=1970-01-01T00:00:02.000Z, status=duplicate, id=1/1/1, session=1-0, sequence=1, hex=61}",
            "{slot=3, time=1970-01-01T00:00:03.000Z, status=retry, id=1/1/2, session=1-0, sequence=1, hex=61}",
            "{slot=6, timeAtLeast=1970-01-01T00:00:06.000Z, status=unchecked, id=1/1/4, session=1-0, sequence=2, hex=61}");
    assertThat(dump("--ticks", "--from-slot=4", "--limit=1"))
        .singleElement()
        .asString()
        .endsWith("upkeep=tick}");
  }

  @Test
  void showsTheNotesOfMembersAmongTheRecordsOnly() throws IOException {
    List<Command> notes = new ArrayList<>();
    for (ClusterNote.Kind kind : ClusterNote.Kind.values()) {
      CommandId id = new CommandId(NODE, Long.MIN_VALUE + 1, notes.size() + 1);
      notes.add(new Command(id, Bytes.wrap(new ClusterNote(kind, 5, 6).encode())));
    }
    write(
        new LogRecord.Learnt(1, new Decree.CommandBatch(1000, 0, notes)),
        chosen(2, 1, exec(1, 0)),
        new ChosenThrough(2));

    assertThat(dump()).singleElement().asString().contains("slot=2", "status=chosen");
    assertThat(dumpAs("--payload").toString())
        .contains(
            "FULL: the tables have reached 5 bytes",
            "DISPUTED: the replicas differ at slot 5 in the digest and the results",
            "COMPARE: the replicas that differed at slot 5 compare again",
            "SETTLED: the replicas that differed at slot 5 agree at slot 6",
            "MILESTONE: a snapshot takes the place of the decrees up to slot 5");
  }

  @Test
  void selectsByTimeInTheUsualSpellings() throws IOException {
    write(chosen(1, 1, exec(1, 0)), chosen(2, 2, exec(2, 0)), chosen(3, 3, exec(3, 0)));

    assertThat(dump("--from-time", "1970-01-01 00:00:02")).hasSize(2);
    assertThat(dump("--through-time", "1970-01-01T02:00:01+02:00")).hasSize(1);
    assertThat(dump("--through-time", "1970-01-01T00:00")).hasSize(3);
    assertThat(dump("--from-time= 1970-01-01t00:00:03z", "--through-time=1970-01-01")).hasSize(1);
  }

  @Test
  void searchesTheBytesOfAnotherCodec() throws IOException {
    write(voted(1, 1, "for ann"), voted(2, 1, "for bob"));

    assertThat(dump("--contains=ann"))
        .singleElement()
        .asString()
        .contains("slot=1", "status=voted");
  }

  @Test
  void takesAVoteForChosenOnlyIfTheLogProvesIt() {
    List<String> slots = new ArrayList<>();
    SlotOrder order = new SlotOrder((slot, decree, isChosen) -> slots.add(slot + " " + isChosen));
    LogFrame first = new LogFrame("", 0, 0, 1, 1);
    LogFrame afterGap = new LogFrame("", 0, 0, 3, 1);

    order.frame(first);
    Stream.of(
            voted(1, 1, "outvoted"),
            voted(2, 1, "overtaken"),
            voted(1, 2, "a"),
            new ChosenThrough(1),
            new Installed(2),
            voted(3, 2, "before the gap"),
            learnt(4, "d"))
        .forEach(it -> order.record(first, 0, it));
    order.frame(afterGap);
    Stream.of(voted(5, 2, "e"), new ChosenThrough(5), voted(6, 2, "open"))
        .forEach(it -> order.record(afterGap, 0, it));
    order.finish();

    assertThat(slots)
        .containsExactly("1 true", "2 false", "3 false", "4 true", "5 true", "6 false");
  }
}
