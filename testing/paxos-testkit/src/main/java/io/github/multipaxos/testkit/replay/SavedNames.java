package io.github.multipaxos.testkit.replay;

import io.github.multipaxos.failure.UnknownNameException;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.names.Announcement;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.names.ReleaseNames;
import io.github.multipaxos.node.state.names.StateNames;
import io.github.multipaxos.node.state.names.TypeGaps;
import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.wrapper.MigrationName;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the names of the running code with those that a saved release has announced. */
public final class SavedNames {

  private final Checkpoint saved;
  private final ReleaseNames release;
  private final LogReplay<?, ?> running;

  /** Reads the names, which is possible even if the running code cannot restore the state. */
  public SavedNames(SavedRelease file, LogReplay<?, ?> running) throws IOException {
    var in = new DataInputStream(new ByteArrayInputStream(file.snapshot().toArray()));
    this.saved = Checkpoint.readFrom(in);
    this.release =
        saved.names().releases().values().stream()
            .filter(it -> !it.commands().isEmpty())
            .findFirst()
            .orElseThrow(
                () ->
                    new IOException(
                        "the members have announced no types, so none can be checked; see the warnings of the test that saves the release"));
    this.running = running;
  }

  /** Returns the command version at the end of the saved test. */
  public int commandVersion() {
    return saved.configuration().versions().commands();
  }

  /** Returns why a member with the running code would refuse the saved types (rule C7). */
  public Optional<String> refusal() {
    MemberNames all = announcedByAll();
    return running.names().otherClass(all).or(() -> running.refusal(all, saved.configuration()));
  }

  /** Returns why such a member would refuse the migrations of the restored state (rule RL10). */
  public Optional<String> refusalOfMigrations() {
    return running.refusalOfMigrations(announcedByAll());
  }

  /**
   * A short test may end before all members have announced their names. A member checks less while
   * it knows only its own, and the verdict must not depend on that.
   */
  private MemberNames announcedByAll() {
    var said = new Announcement(0, 0, release.commands(), release.state());
    MemberNames all = MemberNames.NONE;
    for (NodeId member : saved.configuration().members().keySet()) {
      all = all.after(new CommandId(member, -1, 1), said, saved.slot(), saved.configuration());
    }
    return all;
  }

  /** Returns whether the running code has exactly the saved types. */
  public boolean areEqual() {
    return release.equals(running.names());
  }

  /** Returns whether the running code has exactly the saved types of the state. */
  public boolean haveOneState() {
    return release.state().equals(running.names().state());
  }

  /** Returns the oldest command version that the saved release states, or 1. */
  public int oldestCommandVersion() {
    return MigrationName.oldestIn(release.state());
  }

  /** Returns whether the saved release and the running code both have a request. */
  public boolean bothHaveRequest(String storedName) {
    return Stream.of(release, running.names())
        .map(names -> new TypeGraph(names.commands()))
        .map(types -> types.type(types.root()))
        .allMatch(root -> root != null && root.parts.containsKey(storedName));
  }

  /** Returns whether the saved release and the running code both declare an index. */
  public boolean bothHaveIndex(String table, String index) {
    String fact = TypeGraph.KIND + " " + table + "[" + index + "] ";
    return Stream.of(release, running.names())
        .allMatch(names -> names.state().stream().anyMatch(it -> it.contains(fact)));
  }

  /** Returns the uses of rows without a component that the running code may require (rule RL13). */
  public Set<String> unfilled() {
    return StateNames.gaps(release.state(), running.names().state()).stream()
        .filter(it -> it.kind() == TypeGaps.Kind.UNFILLED)
        .map(TypeGaps.Gap::use)
        .collect(Collectors.toSet());
  }

  /** Returns the saved type or constant that a failure names, if its removal is declared. */
  public Optional<String> givenUpIn(Throwable failure) {
    Set<String> unknown =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
            .flatMap(it -> it instanceof UnknownNameException e ? Stream.of(e.name()) : Stream.of())
            .collect(Collectors.toSet());
    ReleaseNames own = running.names();
    List<TypeGaps.Gap> gaps = new ArrayList<>(StateNames.gaps(release.state(), own.state()));
    gaps.addAll(TypeGaps.between(new TypeGraph(release.commands()), new TypeGraph(own.commands())));
    return gaps.stream()
        .filter(it -> it.kind() == TypeGaps.Kind.GIVEN_UP)
        .filter(it -> unknown.contains(it.use().substring(it.use().lastIndexOf('.') + 1)))
        .map(TypeGaps.Gap::what)
        .findFirst();
  }
}
