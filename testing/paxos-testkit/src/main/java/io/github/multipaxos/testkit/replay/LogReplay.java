package io.github.multipaxos.testkit.replay;

import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.log.tool.StoredData;
import io.github.multipaxos.model.Bytes;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.StateHash;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.handle.NodeBuilder;
import io.github.multipaxos.node.host.RunningNode;
import io.github.multipaxos.node.host.Tenancy;
import io.github.multipaxos.node.replicated.ReplicatedState;
import io.github.multipaxos.node.state.DeletedCode;
import io.github.multipaxos.node.state.Outcomes;
import io.github.multipaxos.node.state.hash.StateHashes;
import io.github.multipaxos.node.state.names.AnswerNames;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.names.ReleaseNames;
import io.github.multipaxos.spi.LocalFacts;
import io.github.multipaxos.testkit.memory.MemoryDisk;
import io.github.multipaxos.testkit.memory.MemoryLog;
import io.github.multipaxos.testkit.memory.MemoryNetwork;
import io.github.multipaxos.wrapper.CommandName;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Does with stored data what a starting node does, with the same {@link ReplicatedState} and its
 * checks. It works on the calling thread, and has neither a protocol nor a clock.
 *
 * @param <C> the command type
 * @param <R> the result type
 */
public final class LogReplay<C, R> {

  private final StoredData data;
  private final NodeSettings<C, R> settings;
  private final ReplicatedState<C, R> state;
  private final StateHashes hashes;
  private final HashCheck check;
  private @Nullable StateMachineFailure failure;

  /** Starts a node as in production, given what sets its id, members, log and transport. */
  public interface Starter {
    void start(Consumer<PaxosNode.Builder<?, ?>> place) throws IOException;
  }

  private LogReplay(StoredData data, NodeSettings<C, R> settings, LongSupplier commands) {
    this.data = data;
    this.settings = settings;
    state = new ReplicatedState<>(settings, new UserCode(settings), ClusterConfiguration.UNKNOWN);
    hashes = new StateHashes(settings.machine(), settings.codec().names());
    hashes.onState(state.snapshots().names().state());
    check = new HashCheck(data, state, hashes, commands);
  }

  /**
   * Prepares a replay on the state machine of a node. That node never runs, because its start is
   * ended as soon as its builder has put the settings together.
   *
   * @param skipped the commands that the cluster has skipped
   * @param commands counts the commands that the application has been given
   */
  public static LogReplay<?, ?> of(
      StoredData data, Starter starter, List<CommandName> skipped, LongSupplier commands)
      throws IOException {
    String names = skipped.stream().map(String::valueOf).collect(Collectors.joining(","));
    Interception launcher = new Interception();
    try {
      starter.start(
          node -> {
            NodeBuilder.of(node).launchWith(launcher);
            node.self(data.node().value())
                .members(data.node().value() + "=memory:1")
                .log(MemoryLog.stepped(new MemoryDisk()))
                .transport(MemoryNetwork.stepped().newTransport())
                .skipCommands(names);
          });
    } catch (IOException e) {
      if (launcher.found == null) {
        throw e;
      }
    }
    return new LogReplay<>(data, Optional.ofNullable(launcher.found).orElseThrow(), commands);
  }

  private static final class Interception implements RunningNode.Launcher {

    private @Nullable NodeSettings<?, ?> found;

    @Override
    public <X, Y> RunningNode<X, Y> start(NodeSettings<X, Y> given, @Nullable Tenancy<?> tenancy)
        throws IOException {
      found = given;
      throw new IOException("a replay needs only the settings of the node");
    }
  }

  /** Begins after one of the {@linkplain StoredData#starts starts} of the data. */
  public void restore(long slot) throws IOException, StateMachineFailure {
    state.guards().kind().open(new StoredFacts(data), data.lastSlot());
    if (slot > 0) {
      data.readSnapshot(
          slot,
          content -> {
            state.restore(content);
            return slot;
          });
    }
    check.afterSlot();
  }

  private record StoredFacts(StoredData data) implements LocalFacts {

    @Override
    public Optional<byte[]> get(String name) {
      return data.fact(name);
    }

    @Override
    public void put(String name, byte[] value) {
      throw new UnsupportedOperationException(data.path() + " is only read");
    }
  }

  /** Applies the chosen decrees through a slot, and the open votes if they reach that far. */
  public void applyThrough(long last) throws IOException, StateMachineFailure {
    if (state.slot() < last) {
      data.readDecrees(state.slot(), (slot, decree) -> apply(decree) && slot < last);
    }
    List<Decree> votes = data.openVotes();
    while (failure == null && state.slot() < last) {
      apply(votes.get(Math.toIntExact(state.slot() - data.chosenThrough())));
    }
    if (failure != null) {
      throw failure;
    }
  }

  private boolean apply(Decree decree) {
    try {
      state.apply(state.slot() + 1, decree, new Unanswered<>());
      check.afterSlot();
      return true;
    } catch (StateMachineFailure e) {
      failure = e;
      return false;
    }
  }

  private static final class Unanswered<R> implements Outcomes<R> {

    @Override
    public void applied(CommandRun run, int index, R result) {}

    @Override
    public void skipped(CommandRun run, int index) {}
  }

  /** Returns the last slot that is complete, and the time of the last one that was begun. */
  public Moment moment() {
    return state.moment();
  }

  /** Returns the commands that the restored snapshot has recorded as skipped. */
  public List<CommandName> skipped() {
    return state.guards().skips().names();
  }

  /** Returns why a member with this release would refuse the types of its cluster (rule C7). */
  public Optional<String> refusal() {
    MemberNames known = state.guards().names();
    Set<String> answers = AnswerNames.of(settings.machine());
    return refusal(known, state.configuration())
        .or(
            () ->
                AnswerNames.refusal(
                    selfAmong(known), names(), answers, known, state.configuration()));
  }

  ReleaseNames names() {
    return state.snapshots().names();
  }

  /** Returns why such a member would refuse the migrations of its cluster (rule RL10). */
  public Optional<String> refusalOfMigrations() {
    return refusalOfMigrations(state.guards().names());
  }

  Optional<String> refusalOfMigrations(MemberNames names) {
    return state.guards().deletedCode().refusal(selfAmong(names), names);
  }

  /** Returns the deleted code for lack of which the replay has stopped, if that is why it has. */
  public Optional<String> need() {
    return state.guards().deletedCode().need().map(DeletedCode.Need::what);
  }

  /** Returns the {@link #need} if {@code oldestCommandVersion()} declares that code as deleted. */
  public Optional<String> givenUp() {
    return state
        .guards()
        .deletedCode()
        .need()
        .filter(DeletedCode.Need::isGivenUp)
        .map(DeletedCode.Need::what);
  }

  /** Says whether the next slots call no code of the application, which may then be deleted. */
  public void setWithoutCode(boolean isWithoutCode) {
    state.guards().deletedCode().setUnneeded(isWithoutCode);
  }

  /** A witness announces nothing, so one of its peers stands in for it. */
  private NodeId selfAmong(MemberNames names) {
    return names.releases().keySet().stream()
        .filter(it -> it.equals(data.node()) || !names.releases().containsKey(data.node()))
        .findFirst()
        .orElse(data.node());
  }

  Optional<String> refusal(MemberNames names, ClusterConfiguration members) {
    ReleaseNames own = names();
    NodeId self = selfAmong(names);
    return names.releaseOf(self).equals(own)
        ? Optional.empty()
        : own.refusal(self, names, members, state.snapshots().converts());
  }

  /** Notes how the present state differs from the snapshot of its slot, if it does. */
  public void onSnapshot(Optional<String> difference) {
    check.onSnapshot(difference);
  }

  /** Returns how the replay has compared with the last agreed hash so far. */
  public HashCheck.Verdict verdict() {
    return check.verdict();
  }

  /** Returns what a node would warn of, such as a restored state with another digest. */
  public List<String> warnings() {
    return state.guards().warnings().stream()
        .filter(it -> !it.code().equals(NodeWarning.SKIP_NOT_STORED))
        .map(NodeWarning::message)
        .toList();
  }

  /** Returns the hash that a member would have for the present state. */
  public StateHash hash() throws StateMachineFailure {
    state.prepareHash(/* isWanted= */ true, /* mayTakeTime= */ true);
    return state.hashed(/* isWanted= */ true).orElse(new StateHash(state.slot(), 0, 0));
  }

  /** Returns the snapshot that a member would take of the present state. */
  public Bytes snapshot() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    state.capture().writeTo(new DataOutputStream(bytes));
    return Bytes.wrap(bytes.toByteArray());
  }

  /** Saves the present state for a new cluster. */
  public StartingPoint save() {
    hashes.use(state.configuration().versions());
    return new StartingPoint(
        settings.cluster(),
        state.moment(),
        state.configuration(),
        hashes.results().mark(),
        settings.machine().snapshot());
  }
}
