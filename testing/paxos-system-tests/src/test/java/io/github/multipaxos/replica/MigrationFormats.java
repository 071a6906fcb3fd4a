package io.github.multipaxos.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.multipaxos.Codec;
import io.github.multipaxos.MigrationProgress;
import io.github.multipaxos.Moment;
import io.github.multipaxos.client.envelope.MigrationStep;
import io.github.multipaxos.replica.run.ServedMachine;
import io.github.multipaxos.replica.types.MachineTypes;
import io.github.multipaxos.system.formats.Format;
import io.github.multipaxos.system.formats.Values;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.wrapper.MigrationName;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;

/** What the migrations of a {@link TableMachine} store. */
public final class MigrationFormats {

  static final MigrationName NOTES = new MigrationName(2, "notes");
  static final MigrationName LENGTHS = new MigrationName(3, "lengths");

  private MigrationFormats() {}

  record State(Table<Long, String> notes, Table<String, Integer> lengths) {}

  /** Version 2 counts the letters of each note, and version 3 multiplies the counts by ten. */
  static class Notes extends TableMachine<State, String, Integer> {
    Notes() {
      declareMigration(2, State::notes, this::count);
      declareMigration(3, State::lengths, (text, n, at) -> state().lengths().put(text, 10 * n));
    }

    void count(long id, String text, Moment at) {
      state().notes().put(id, text.toUpperCase(Locale.ROOT));
      state().lengths().put(text, text.length());
    }

    @Override
    public int foundingCommandVersion() {
      return 1;
    }

    /** Adds notes in the form of version 1. */
    @Override
    public Integer apply(String words, Moment at) {
      for (String word : words.split(" ", -1)) {
        state().notes().put(state().notes().size() + 1L, word);
      }
      return state().notes().size();
    }
  }

  public static List<Format> all() {
    Codec<Object> commands = served(new Notes()).service().requests();
    MigrationStep step = new MigrationStep(NOTES, 3, 1000);
    return List.of(
        new Format("migration-step")
            .value("step", commands, step)
            .computed("retry-key", () -> retryKeyOf(commands.encode(step)))
            .computed("names", () -> String.join("\n", commands.names()).getBytes(UTF_8)),
        new Format("migrations")
            .example(
                "snapshot",
                () -> Values.bytesOf(halfWay().snapshot()),
                bytes -> {
                  goOn(bytes);
                  readWithoutCode(bytes);
                })
            .computed("digest", () -> String.valueOf(halfWay().digest()).getBytes(UTF_8))
            .computed("name", () -> NOTES.fact().getBytes(UTF_8)),
        new Format("empty-state")
            .example(
                "snapshot",
                () -> Values.bytesOf(filledAfterVersionTwo().snapshot()),
                MigrationFormats::readEmptyVersion),
        new Format("newer-rows")
            .example(
                "snapshot",
                () -> Values.bytesOf(withNewerRow().snapshot()),
                MigrationFormats::waitAtNewerRow));
  }

  /** A command has written the length of the second note, which no migration has reached. */
  private static ServedMachine<State, Object, Object> withNewerRow() {
    var notes =
        served(
            new Notes() {
              @Override
              public Integer apply(String words, Moment at) {
                return at.commandVersion() == 1
                    ? super.apply(words, at)
                    : state().lengths().merge(words, 7, Integer::sum);
              }
            });
    notes.apply("a bb ccc", at(1, 1));
    notes.apply("bb", at(2, 2));
    return notes;
  }

  private static void waitAtNewerRow(byte[] snapshot) throws IOException {
    Notes machine = new Notes();
    var notes = served(machine);
    notes.restore(new ByteArrayInputStream(snapshot));

    notes.apply(new MigrationStep(NOTES, 2, 5), at(3, 2));

    assertThat(machine.state().lengths().toString()).isEqualTo("{a=1, bb=7}");
  }

  /** The state was empty at version 2, so the first migration has nothing to do. */
  private static ServedMachine<State, Object, Object> filledAfterVersionTwo() {
    var notes = served(new Notes());
    notes.onTime(at(4, 2));
    notes.apply("a", at(5, 2));
    return notes;
  }

  private static void readEmptyVersion(byte[] snapshot) throws IOException {
    var notes = served(new Notes());
    notes.restore(new ByteArrayInputStream(snapshot));

    assertThat(notes.parts().sampler().statistics().migrations())
        .extracting(MigrationProgress::table, MigrationProgress::finishedSlot)
        .containsExactly(tuple("notes", 4L), tuple("lengths", 0L));
  }

  private static byte[] retryKeyOf(byte[] step) {
    ByteBuffer key = MigrationName.retryKey(ByteBuffer.wrap(step)).orElseThrow();
    byte[] bytes = new byte[key.remaining()];
    key.get(bytes);
    return bytes;
  }

  @SuppressWarnings("unchecked") // it takes the library's commands too
  static ServedMachine<State, Object, Object> served(TableMachine<State, String, Integer> notes) {
    ServedMachine<?, ?, ?> served = new ServedMachine<>(notes, MachineTypes.of(notes));
    return (ServedMachine<State, Object, Object>) served;
  }

  private static Moment at(long slot, int commandVersion) {
    return new Moment(slot, Values.TIME_MILLIS, commandVersion);
  }

  /** The first migration has finished, and the second has passed one of three rows. */
  private static ServedMachine<State, Object, Object> halfWay() {
    var notes = served(new Notes());
    notes.apply("a bb ccc", at(1, 1));
    notes.apply(new MigrationStep(NOTES, 3, 5), at(7, 3));
    notes.apply(new MigrationStep(LENGTHS, 3, 1), at(8, 3));
    return notes;
  }

  private static void goOn(byte[] snapshot) throws IOException {
    Notes machine = new Notes();
    var notes = served(machine);
    notes.restore(new ByteArrayInputStream(snapshot));

    assertThat(notes.digest()).isEqualTo(halfWay().digest());
    assertThat(notes.parts().sampler().statistics().migrations())
        .extracting(
            MigrationProgress::table,
            MigrationProgress::version,
            MigrationProgress::rowsDone,
            MigrationProgress::rowsLeft,
            MigrationProgress::finishedSlot)
        .containsExactly(tuple("notes", 2, 3L, 0L, 7L), tuple("lengths", 3, 1L, 2L, 0L));
    assertThat(List.of("a", "bb", "ccc", "d"))
        .filteredOn(it -> machine.state().lengths().hasMigrated(3, it))
        .containsExactly("a", "d");
    notes.apply(new MigrationStep(NOTES, 3, 5), at(9, 3));
    notes.apply(new MigrationStep(LENGTHS, 3, 5), at(10, 3));
    assertThat(machine.state().notes().toString()).isEqualTo("{1=A, 2=BB, 3=CCC}");
    assertThat(machine.state().lengths().toString()).isEqualTo("{a=10, bb=20, ccc=30}");
  }

  /** A later release has deleted the first migration, and still knows that it has run. */
  private static void readWithoutCode(byte[] snapshot) throws IOException {
    class Later extends TableMachine<State, String, Integer> {
      Later() {
        declareMigration(3, State::lengths, (text, n, at) -> {});
      }

      @Override
      public Integer apply(String command, Moment at) {
        return 0;
      }
    }
    var later = served(new Later());
    later.restore(new ByteArrayInputStream(snapshot));

    assertThat(later.parts().sampler().statistics().migrations())
        .extracting(MigrationProgress::table, MigrationProgress::isDeclared)
        .containsExactly(tuple("notes", false), tuple("lengths", true));
  }
}
