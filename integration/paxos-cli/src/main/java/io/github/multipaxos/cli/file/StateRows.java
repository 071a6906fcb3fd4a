package io.github.multipaxos.cli.file;

import io.github.multipaxos.cli.file.CodecOption.Choice;
import io.github.multipaxos.cli.file.Decoders.Decoder;
import io.github.multipaxos.cli.file.FileCommands.Failure;
import io.github.multipaxos.files.OpenedSnapshot;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.MachineKind;
import io.github.multipaxos.node.state.names.TypeGraph;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The application's state in a snapshot that is being read, and the decoder that fits it. */
final class StateRows {

  /** Begin the names of the first two states that {@code CborSnapshots} has written. */
  private static final String FIRST_PART = "0 ";

  private static final String SECOND_PART = "1 ";

  private static final String OWN_CLASSES =
      ". Only the application's classes can read it: restore the data into a scratch cluster, and"
          + " query that (docs/reference/dump-and-export.md)";

  private final String source;
  private final Checkpoint head;
  private final DataInputStream in;
  private final Decoder decoder;
  private final boolean isAssumed;

  private StateRows(
      String source, Checkpoint head, DataInputStream in, Decoder decoder, boolean isAssumed) {
    this.source = source;
    this.head = head;
    this.in = in;
    this.decoder = decoder;
    this.isAssumed = isAssumed;
  }

  /**
   * Reads a snapshot up to the application's state.
   *
   * @throws Failure if no decoder fits, or the snapshot has a format of another release
   */
  static StateRows open(String source, InputStream snapshot, Decoders decoders, Choice choice)
      throws Failure {
    try {
      OpenedSnapshot opened = OpenedSnapshot.of(snapshot);
      if (opened.manifest().isPresent()) {
        throw ofStore(source);
      }
      DataInputStream in = new DataInputStream(new BufferedInputStream(opened.skipFiles()));
      Checkpoint head = Checkpoint.readFrom(in);
      in.mark(Integer.BYTES);
      MachineKind kind = StoredSessions.kindOf(head, in);
      in.reset();
      Set<String> names = head.written().names();
      if (!StoredSessions.isOnlyWrapper(kind)) {
        throw refusal(source, "its state is that of " + kind.describe() + OWN_CLASSES);
      } else if (names.stream().anyMatch(it -> it.startsWith(SECOND_PART))) {
        throw refusal(source, "its state machine writes several states in a row" + OWN_CLASSES);
      }
      boolean isAssumed =
          choice == Choice.AUTO
              && names.isEmpty()
              && kind.words().startsWith(StoredSessions.OWNING);
      Decoder decoder =
          (isAssumed || choice == Choice.LOCKS ? decoders.locks() : decoders.cbor(firstPart(names)))
              .filter(it -> it.hasTypes() || choice == Choice.CBOR)
              .orElseThrow(() -> ofOwnFormat(source));
      if (kind.equals(MachineKind.UNKNOWN) && in.read() == 0) { // no CBOR state begins like this
        kind = new MachineKind(StoredSessions.PLAIN);
      }
      in.reset();
      StoredSessions.skip(kind, in);
      return new StateRows(source, head, in, decoder, isAssumed);
    } catch (IOException | IllegalArgumentException e) {
      throw refusal(source, reasonOf(e));
    }
  }

  private static Set<String> firstPart(Set<String> names) {
    return names.stream()
        .filter(it -> it.startsWith(FIRST_PART))
        .map(it -> it.substring(FIRST_PART.length()))
        .collect(Collectors.toSet());
  }

  Checkpoint head() {
    return head;
  }

  /** Returns for each type with renamed parts their present names, by their stored ones. */
  Map<String, Map<String, String>> presentNames() {
    return new TypeGraph(firstPart(head.written().names())).presentNames();
  }

  /** Returns whether only the form of the state can say that it is the lock service's. */
  boolean isAssumed() {
    return isAssumed;
  }

  /** Passes on all rows. */
  void read(Consumer<Map<String, @Nullable Object>> rows) throws Failure {
    try {
      decoder.rows(in, rows);
      if (in.read() >= 0) {
        throw new IOException("further bytes follow the state");
      }
    } catch (IOException e) {
      throw isAssumed
          ? ofOwnFormat(source)
          : refusal(
              source,
              "its state machine has written more or other bytes than this codec reads ("
                  + reasonOf(e)
                  + ")"
                  + OWN_CLASSES);
    }
  }

  private static String reasonOf(Exception e) {
    return e instanceof EOFException
        ? "the snapshot ends too early"
        : String.valueOf(e.getMessage());
  }

  static Failure ofStore(String source) {
    return refusal(
        source,
        "its state is in a store on disk, whose files only that store can read. Restore the data"
            + " into a scratch cluster, and use the store's own tools");
  }

  private static Failure ofOwnFormat(String source) {
    return refusal(
        source,
        "its state machine writes snapshots in a format of its own"
            + OWN_CLASSES
            + ". If it uses CborSnapshots, and the cluster had not been upgraded yet (level 7), add --codec cbor");
  }

  private static Failure refusal(String source, String why) {
    String visible = why.replaceAll("\\p{C}", "?"); // it may quote the data
    return new Failure(LogStatistics.UNREADABLE, "cannot export " + source + ": " + visible);
  }
}
