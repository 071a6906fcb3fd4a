package io.github.multipaxos.system.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import io.github.multipaxos.session.SessionRequest;
import io.github.multipaxos.session.SessionResponse;
import io.github.multipaxos.system.releases.Release.Digest;
import io.github.multipaxos.system.releases.Release.Part;
import io.github.multipaxos.system.releases.Value.Kind;
import io.github.multipaxos.testkit.simulation.engine.DrivenCluster;
import io.github.multipaxos.watch.Update;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Three members with their operator and their callers. Asserts what must hold in every cell of
 * {@link ReleaseTableTest}, and collects the letters of what else there is to see.
 */
final class Deployment {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** How long a difference may go unnoticed. */
  private static final Duration MONITORING = Duration.ofSeconds(3);

  private final DrivenCluster<?, ?> cluster = new DrivenCluster<>(3);
  private final Map<Integer, Member> members = new TreeMap<>();
  private final Release next;
  private final boolean isService;
  private final Set<Character> seen = new TreeSet<>();

  /** The model: what the acknowledged commands have added to the state. */
  private final List<Value> entries = new ArrayList<>();

  private final Set<Member> withWrongAnswers = new HashSet<>();
  private Member newest;
  private boolean wasReady;
  private SessionId session;
  private Value lastCommand;
  private long lastId;
  private long lastSlot;
  private int commandVersion = 1;
  private boolean isComplete;
  private boolean hasReplay;
  private boolean hasSnapshot;

  /** The member whose release has just been changed. No other may stop. */
  private int onTrial;

  Deployment(Release next, boolean isService) {
    this.next = next;
    this.isService = isService;
    for (int id = 1; id <= 3; id++) {
      members.put(id, new Member(cluster, id, next.first(), isService));
    }
    members.values().forEach(it -> await(it.node.whenReady()));
    cluster.driver().elect(1);
    if (isService) {
      var opened = replyTo(members.get(1), new SessionCommand.Open<>(60_000));
      session = ((SessionReply.Opened<?>) opened).session();
    }
    call(members.get(1));
  }

  Set<Character> seen() {
    return seen;
  }

  private void see(char letter) {
    if (!seen.contains(letter)) {
      seen.add(isComplete ? Character.toLowerCase(letter) : letter);
    }
  }

  // The operator

  /** Leaves commands in the log, which the new release has to replay. */
  void fillLog() {
    hasReplay = true;
    call(members.get(1));
    cluster.advance(Duration.ofSeconds(1));
  }

  /** Upgrades members in turn. If one stops, rolls it back and returns false. */
  boolean upgrade(int... ids) {
    for (int id : ids) {
      isComplete = members.values().stream().allMatch(it -> it.id == id || !it.release.isFirst());
      if (!tryOut(id, next)) {
        assertStoppedFor(next.change().thing + (mayDiverge() ? "|differs" : ""));
        // An operator may go on as soon as it is ready, and two such members are a majority.
        assertThat(wasReady && hasReplay).as("ready after a replay that differs").isFalse();
        shutDown(id);
        serve();
        rollBack(id);
        seen.clear(); // whatever it did in its few seconds
        see('S');
        return false;
      }
    }
    return true;
  }

  void rollBack(int id) {
    start(id, next.first());
    serve();
  }

  void finalizeUpgrade() {
    if (next.use().hasVersion) {
      await(members.get(1).node.changeMembers(MembershipEdit::upgrade));
      commandVersion = 2;
    }
    serve();
  }

  /** Tries the old release after the new one has been used, and returns to the new one. */
  void rollBackLate(int id) {
    if (!tryOut(id, next.first())) {
      see('F');
      assertStoppedFor(next.change().thing + "|Tube|version");
    }
    start(id, next);
    serve();
  }

  /** Returns whether the release can apply old commands, with another outcome, before it stops. */
  private boolean mayDiverge() {
    boolean canStart = !hasSnapshot || next.change().name().endsWith("_DECLARED");
    return next.use().isAtOnce || (next.part() == Part.STATE && canStart);
  }

  private void assertStoppedFor(String thing) {
    String error = newest.failure().orElseThrow();
    assertThat(error).containsPattern(thing);
    if (error.contains("skip-commands=")) {
      // The others have applied the command. Only in a replay can the member know that.
      assertThat(wasReady).as(error).isTrue();
      assertThat(error)
          .containsSubsequence("cannot be known", "previous release", "skip-commands=");
    }
  }

  private boolean tryOut(int id, Release release) {
    onTrial = id;
    start(id, release);
    serve();
    onTrial = 0;
    return members.get(id).failure().isEmpty();
  }

  private void start(int id, Release release) {
    shutDown(id);
    newest = new Member(cluster, id, release, isService);
    members.put(id, newest);
    if (newest.node != null) {
      cluster.driver().runUntil(newest.node.whenReady()::isDone, PATIENCE);
    }
    wasReady = newest.isReady();
  }

  void shutDown(int id) {
    if (members.containsKey(id)) {
      members.remove(id).close();
      cluster.advance(Duration.ofMillis(500));
    }
  }

  /** Has every member take a snapshot, and returns whether all did. */
  boolean snapshot() {
    hasSnapshot = true;
    boolean haveAll = true;
    for (Member member : serving()) {
      var taken = member.node.snapshot();
      if (!cluster.driver().runUntil(taken::isDone, MONITORING)
          || taken.isCompletedExceptionally()) {
        assertThat(!member.release.isFirst() && isMixed()).as("%s: %s", member, taken).isTrue();
        assertThat(member.warns(NodeWarning.SNAPSHOT_FAILED)).as("%s warns", member).isTrue();
        see('P');
        haveAll = false;
      }
    }
    return haveAll;
  }

  /** Waits out the first ten seconds of the newest member, in which it keeps its log. */
  void waitForCompaction() {
    cluster.advance(Duration.ofSeconds(10).minus(MONITORING.multipliedBy(3)));
  }

  long snapshotSlot(int id) {
    return members.get(id).node.details().snapshotSlot();
  }

  private boolean isMixed() {
    return members.size() < 3 || members.values().stream().anyMatch(it -> it.release.isFirst());
  }

  private List<Member> serving() {
    List<Member> serving = new ArrayList<>(members.values());
    serving.removeIf(it -> it.id == onTrial && it.failure().isPresent());
    serving.forEach(it -> assertThat(it.failure()).as("the failure of %s", it).isEmpty());
    return serving;
  }

  // The callers

  /**
   * Calls the first and the newest member, waits a moment, and compares every member with the
   * model.
   */
  void serve() {
    Member first = serving().get(0);
    if (isService) {
      retry(first);
    }
    call(first);
    List<Member> others = serving();
    others.remove(first);
    call(others.contains(newest) ? newest : others.get(0));
    cluster.advance(MONITORING);

    boolean isWarned = serving().stream().anyMatch(it -> it.warns(NodeWarning.NOT_COMPARED));
    if (isWarned) {
      see('U');
    }
    for (Member member : serving()) {
      assertThat(member.isReady()).as("%s is ready", member).isTrue();
      assertThat(entriesOf(member)).as("the state of %s", member).isEqualTo(entries);
      assertThat(withWrongAnswers).as("members with wrong results").doesNotContain(member);
    }
  }

  /** Sends one command of each kind that the member's release has. */
  void call(int id) {
    call(members.get(id));
  }

  private void call(Member member) {
    for (Kind kind : Kind.values()) {
      boolean isSent =
          kind == Kind.NEW ? member.release.use().addsCommand : !next.change().retires(kind);
      if (isSent && member.failure().isEmpty()) {
        lastId++;
        send(member, member.release.types(Part.COMMAND).item(lastId, (int) lastId, kind));
      }
    }
  }

  private void send(Member member, Object command) {
    Object result;
    try {
      result = isService ? resultOf(exec(member, command)) : await(member.node.propose(command));
    } catch (RuntimeException e) {
      onFailure(member, Value.of(command), e instanceof CompletionException ? e.getCause() : e);
      return;
    }
    Value entry = onApplied(Value.of(command));
    Value expected = new Value(entry.id(), Value.checksum(entries), entry.kind());
    if (!isReceived(member, Part.RESULT, result, expected)) {
      withWrongAnswers.add(member);
    }
    if (isService) {
      serving().forEach(it -> watch(it, entry));
    }
  }

  private Value onApplied(Value command) {
    lastCommand = command;
    entries.add(agreed(Part.STATE, command.entry()));
    return command.entry();
  }

  private void onFailure(Member member, Value command, Throwable failure) {
    cluster.advance(Duration.ZERO);
    if (member.id == onTrial && member.failure().isPresent()) { // either outcome is right
      if (entriesOf(serving().get(0)).size() > entries.size()) {
        onApplied(command);
      }
      return;
    }
    if (member.release.isFirst()) {
      throw new AssertionError(member + " does not serve " + command, failure);
    }
    assertThat(failure.getMessage()).containsPattern(next.change().thing + "|Tube");
    if (failure instanceof RejectedException it
        && it.code().equals(ErrorCodes.UNREADABLE_COMMAND)) {
      assertThat(isMixed()).as("an old member explains %s", failure).isTrue();
      see(command.kind() == Kind.NEW ? 'W' : 'O');
    } else {
      see('R');
    }
  }

  /** Repeats the last command, whose stored result another release may have written. */
  private void retry(Member member) {
    Object command = member.release.types(Part.COMMAND).item(lastCommand);
    try {
      if (exec(member, command) instanceof SessionReply.Applied<?> applied) {
        assertThat(Value.of(applied.result()).id()).isEqualTo(lastCommand.id());
      }
    } catch (CompletionException e) {
      onFailure(member, lastCommand, e.getCause());
    }
  }

  private void watch(Member member, Value entry) {
    try (var reader = member.ledger.feed().reader("", lastSlot - 1, () -> {})) {
      Update<Object> update = reader.poll(event -> true);
      if (update instanceof Update.Events<Object> found && update.slot() == lastSlot) {
        if (!isReceived(member, Part.EVENT, found.events().get(0), entry)) {
          see('E');
        }
      } else {
        assertThat(member.id).as("%s has no event for %s", member, entry).isEqualTo(onTrial);
      }
    }
  }

  /** Passes an item to clients of both releases, and returns whether it is the expected one. */
  private boolean isReceived(Member member, Part part, Object item, Value expected) {
    Value value = Value.of(item);
    for (Release client : isService ? List.of(next.first(), next) : List.<Release>of()) {
      var from = member.release.service();
      var to = client.service();
      byte[] bytes = (part == Part.RESULT ? from.replies() : from.events()).encode(item);
      try {
        var codec = part == Part.RESULT ? to.replies() : to.events();
        Value read = Value.of(codec.decode(ByteBuffer.wrap(bytes))).asOld();
        if (value.kind() == Value.Kind.NOTED && read.equals(value.with(Value.Kind.PLAIN))) {
          assertThat(client.isFirst()).isNotEqualTo(member.release.isFirst());
          see('L');
        } else {
          assertThat(read).isEqualTo(value.asOld());
        }
      } catch (IllegalArgumentException e) {
        assertThat(client.isFirst()).as("%s", e).isNotEqualTo(member.release.isFirst());
        assertThat(e.getMessage()).containsPattern(next.change().thing);
        see('C');
      }
    }
    return value.id() == expected.id() && value.amount() == agreed(part, expected).amount();
  }

  /** Returns a value of a part as all members must have it, whatever their releases. */
  private Value agreed(Part part, Value value) {
    boolean isNew = value.kind() == Kind.NEW || (value.kind() == Kind.PLAIN && commandVersion == 2);
    if (!isNew || part != next.part()) {
      return value.asOld();
    }
    return next.change() == Change.BEHAVIOUR ? value.asOld().plus(1) : value.with(Kind.NEW);
  }

  private List<Value> entriesOf(Member member) {
    List<Value> read = await(member.node.read(Consistency.LINEARIZABLE, member.ledger::entries));
    // What old commands add in the new release only, no result shows. It takes a digest.
    boolean isBlind = next.use().isAtOnce && next.digest() != Digest.ALL;
    return isBlind ? read.stream().map(Value::asOld).toList() : read;
  }

  private SessionReply<?> exec(Member member, Object command) {
    long sequence = Value.of(command).id();
    member.release.service().check(command, member.node.commandVersion());
    return replyTo(member, new SessionCommand.Exec<>(session, sequence, sequence - 1, command));
  }

  private SessionReply<?> replyTo(Member member, SessionCommand<Object> command) {
    var response = (SessionResponse<?>) await(member.node.propose(SessionRequest.of(1, command)));
    lastSlot = response.slot();
    return response.reply();
  }

  private static Object resultOf(SessionReply<?> reply) {
    assertThat(reply).isInstanceOf(SessionReply.Applied.class);
    return ((SessionReply.Applied<?>) reply).result();
  }

  private <T> T await(CompletableFuture<T> future) {
    return cluster.driver().await(future);
  }
}
