package io.github.multipaxos.node.state.skip;

import static io.github.multipaxos.node.state.skip.SkipAdvice.bounded;

import io.github.multipaxos.Codec;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.SkippedCommand;
import io.github.multipaxos.failure.NotSkippable;
import io.github.multipaxos.failure.TimerPolls;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.node.base.Attachments;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.NodeSettings;
import io.github.multipaxos.node.base.StateMachineFailure;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.names.ReleaseNames;
import io.github.multipaxos.node.state.skip.AppliedMark.Past;
import io.github.multipaxos.node.state.skip.SkipAdvice.Suspect;
import io.github.multipaxos.node.state.skip.SlotCursor.Place;
import io.github.multipaxos.node.state.skip.SlotCursor.Running;
import io.github.multipaxos.wrapper.CommandName;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Decides which commands are skipped, and explains the failure of one that stops the node (rule
 * L18). Used by the applier, unless a method says otherwise.
 *
 * @param <C> the command type
 */
public final class BadCommands<C> {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final int MAX_CAUSES = 16;
  private static final int MAX_SHOWN = 20;

  private final NodeSettings<C, ?> settings;
  private final Codec<C> codec;
  private final SkipSetting setting;
  private final AppliedMark mark;
  private final boolean isTrial;
  private final CallCursor calls;
  private final HangWatch<C> hangs = new HangWatch<>(this);
  private final List<Failure> failures = new CopyOnWriteArrayList<>();
  private volatile SlotCursor<C> cursor = new SlotCursor<>(0, 0);
  private volatile Skips skips = Skips.NONE;
  private volatile boolean hasPeers = true;

  /** A command that has thrown; {@code repair} says what a new release must change. */
  private record Failure(
      String summary, String repair, Throwable thrown, Place place, SkipAdvice advice) {}

  /**
   * Creates the instance of a node.
   *
   * @param isHosted whether the node is a group of a host, whose groups may share one setting
   */
  public BadCommands(NodeSettings<C, ?> settings, AppliedMark mark, boolean isHosted) {
    this(settings, new SkipSetting(settings.attachments().skipped(), isHosted), mark, false);
  }

  private BadCommands(
      NodeSettings<C, ?> settings, SkipSetting setting, AppliedMark mark, boolean isTrial) {
    this.settings = settings;
    this.codec = settings.codec();
    this.setting = setting;
    this.mark = mark;
    this.isTrial = isTrial;
    this.calls = new CallCursor(settings.attachments().tables().failedCalls());
  }

  /** Returns how far the log is known to be applied. Called by any thread. */
  public AppliedMark mark() {
    return mark;
  }

  /** Returns the next slot that the setting names; 0 if there is none. */
  public long nextNamedSlot() {
    return setting.nextSlot();
  }

  /** Returns whether a command of this slot may be skipped although it has been applied. */
  public boolean acceptsLossIn(long slot) {
    return setting.acceptsLossIn(slot);
  }

  /** Returns whether the setting names a command that stays. Called by any thread. */
  public boolean hasRefused() {
    return setting.hasRefused();
  }

  /** Reports a command that does not end. Called by the watchdog, about ten times a second. */
  public void checkForHang() {
    hangs.check();
  }

  /** Called by any thread. */
  public List<NodeWarning> warnings() {
    return Stream.concat(setting.warnings(), hangs.warning().stream()).toList();
  }

  public SkipSetting setting() {
    return setting;
  }

  public SlotCursor<C> cursor() {
    return cursor;
  }

  public CallCursor calls() {
    return calls;
  }

  public Skips skips() {
    return skips;
  }

  /** Forgets what the skipped commands have said, because an erasure was requested. */
  public void onErasure() {
    skips = skips.withoutDescriptions();
  }

  public void onRestored(long slot, Skips restored) {
    skips = restored;
    setting.onReached(slot, restored);
  }

  /** Begins a slot with commands, given the rolling hash of those before it. */
  public void beginSlot(long slot, long history) {
    SlotCursor<C> begun = new SlotCursor<>(slot, history);
    cursor = begun;
    mark.follow(begun);
  }

  public void endSlot(long slot) {
    cursor.end();
    if (slot == setting.nextSlot()) {
      setting.onReached(slot, skips);
    }
  }

  public void onMembers(ClusterConfiguration configuration) {
    hasPeers = configuration.members().size() != 1;
  }

  /**
   * Returns whether the next decree has a command that is skipped unless a member has applied it.
   */
  public boolean maySkipIn(long slot, long history, Decree decree) {
    return slot == setting.nextSlot()
        && setting.namesPlainly(decree, new SlotCursor<C>(slot, history));
  }

  public boolean isRetryOfSkipped(CommandRun run, int index) {
    return skips.lastSlot() > 0 && skips.containsRetryKey(retryKey(run, index));
  }

  /** Passes the next command if it is a retry of a skipped one, or is to be skipped. */
  public boolean refuses(CommandRun run, int index, long slot) {
    boolean isRefused =
        isRetryOfSkipped(run, index) || (slot == setting.nextSlot() && skip(run, index));
    if (isRefused) {
      cursor.pass();
    }
    return isRefused;
  }

  private boolean skip(CommandRun run, int index) {
    CommandName name = cursor.nameOf(run, index);
    CommandName entry = setting.entryOf(name).orElse(null);
    if (entry == null) {
      return false;
    } else if (!entry.acceptsLoss() && mark.pastOf(cursor.place()) == Past.APPLIED) {
      setting.refuse(entry);
      return false;
    }
    mark.onSkip(cursor.place());
    ByteBuffer bytes = run.payload(index);
    boolean isShown = !settings.isWitness() && entry.fingerprint() == name.fingerprint();
    String description =
        isShown ? describe(bytes.remaining(), () -> codec.decode(bytes)) : sizeOf(bytes);
    SkippedCommand command = SkippedCommand.of(name.slot(), run.id(index), description);
    if (!isTrial) {
      LOG.warn("skips a command slot={} id={} command={}", name.slot(), command.id(), description);
    }
    ByteBuffer key = retryKey(run, index); // a view, which would keep the batch in memory
    ByteBuffer copy = ByteBuffer.allocate(key.remaining()).put(key).flip();
    skips = skips.with(new Skips.Skip(command, name.fingerprint(), copy));
    return true;
  }

  /** Returns no bytes if the command has no key. */
  private ByteBuffer retryKey(CommandRun run, int index) {
    try {
      return codec.retryKey(run.payload(index)).orElse(ByteBuffer.allocate(0));
    } catch (RuntimeException e) { // decode() reports the malformed command
      return ByteBuffer.allocate(0);
    }
  }

  /** Returns the failure for a command that the codec could not decode. */
  public StateMachineFailure undecodable(Throwable thrown, MemberNames names) {
    Running<C> command = cursor.abort();
    String what = "the codec could not decode the command at slot " + command.place().slot();
    if (thrown instanceof RuntimeException
        && isOfAnotherRelease(command, names.of(command.run().origin()))) {
      return new StateMachineFailure(
          what
              + ", which member "
              + command.run().origin()
              + " has proposed with another release of the application. Do not skip it: restart"
              + " this node with that release, or a later one: "
              + bounded(thrown.toString())
              + ". If this release has removed that command, go back to the previous one until no"
              + " client sends the command any more. "
              + ReleaseNames.CLEAR_THE_LOG,
          thrown);
    }
    return failure(
        what + ", command " + command.run().id(command.index()),
        "change decode() to accept what encode() returned, then restart the node",
        thrown,
        command);
  }

  /** Returns whether the names that its origin has announced explain an undecodable command. */
  private boolean isOfAnotherRelease(Running<C> command, Set<String> origin) {
    try {
      return !origin.isEmpty()
          && codec.checkAgainst(codec.names()).apply(command.bytes()).isPresent()
          && codec.checkAgainst(origin).apply(command.bytes()).isEmpty();
    } catch (RuntimeException e) { // a malformed command, which the caller reports
      return false;
    }
  }

  /** Returns the failure for a command that the state machine could not apply. */
  public StateMachineFailure threw(Throwable thrown) {
    Running<C> command = cursor.abort();
    return failure(
        "the state machine threw at slot "
            + command.place().slot()
            + ", command "
            + command.run().id(command.index())
            + calls.label(command.name())
            + (settings.attachments().store() == null
                ? ""
                : " (if only on this node, its store may be damaged: see the runbook)")
            + ", and its state is unknown",
        "fix the state machine, then restart the node",
        thrown,
        command);
  }

  /** Throws an error that affects the whole process, instead of returning. */
  private StateMachineFailure failure(
      String what, String repair, Throwable thrown, Running<C> command) {
    mark.saveFinal();
    String summary = what + ": " + bounded(thrown.toString());
    if (calls.isInHandler()) {
      String heap = isShortage(thrown) ? "If the heap is only too small, raise java -Xmx. " : "";
      String advice = calls.advice(command.name(), mark.pastOf(command.place()));
      return unlessFatal(new StateMachineFailure(summary, ". " + heap + advice, thrown), thrown);
    }
    if (thrown instanceof NotSkippable) {
      return new StateMachineFailure(
          summary + ". No setting helps, because the command is not the cause; " + repair, thrown);
    }
    Suspect suspect = isShortage(thrown) ? Suspect.SHORTAGE : suspectOf(command, cursor.polls());
    String description = describe(command.bytes().remaining(), () -> codec.decode(command.bytes()));
    SkipAdvice advice = adviceOn(command, suspect, description, command.name());
    failures.add(new Failure(summary, repair, thrown, command.place(), advice));
    return unlessFatal(failure(), thrown);
  }

  private StateMachineFailure unlessFatal(StateMachineFailure failure, Throwable thrown) {
    if (thrown instanceof Error error && FailStop.isFatal(error) && !isTrial) {
      LOG.error("{}", failure.getMessage()); // a command can ask for more than any heap has
      throw error;
    }
    return failure;
  }

  /** Returns the failure of the node, with all that trials have found. Called by any thread. */
  public StateMachineFailure failure() {
    List<Failure> all = List.copyOf(failures);
    Failure first = all.get(0);
    StringBuilder note = new StringBuilder();
    if (all.size() > 1) {
      note.append("In a trial without it, ").append(all.size() - 1);
      note.append(" later commands have failed too, and the setting names them: ");
      for (Failure later : all.subList(1, Math.min(all.size(), MAX_SHOWN + 1))) {
        note.append(later.advice.command()).append(" at slot ").append(later.place.slot());
        note.append(" with ");
        note.append(later.thrown.getClass().getSimpleName()).append("; ");
      }
      note.replace(note.length() - 2, note.length(), all.size() > MAX_SHOWN + 1 ? "; … " : ". ");
    }
    String advice = textOf(first.advice, first.repair, note.toString(), namesOf(all));
    return new StateMachineFailure(first.summary, ". " + advice, first.thrown);
  }

  private static List<CommandName> namesOf(List<Failure> failures) {
    return failures.stream().map(it -> it.advice.name()).toList();
  }

  SkipAdvice adviceOn(Running<C> command, Suspect suspect, String description, CommandName name) {
    return new SkipAdvice(mark.pastOf(command.place()), hasPeers, suspect, description, name);
  }

  String textOf(SkipAdvice advice, String repair, String note, List<CommandName> names) {
    String mistake = setting.isMistaken(skips) ? "The present setting does not name it. " : "";
    return advice.text(repair, mistake + note, setting.with(names, skips));
  }

  /** Returns whether the node has failed on a command, and would recommend to skip it. */
  public boolean offersSkip() {
    return !failures.isEmpty() && failures.get(0).advice.isPlain();
  }

  /** Returns an instance that does what a restart with the recommended setting would do. */
  public BadCommands<C> trial() {
    SkipSetting names = new SkipSetting(setting.with(namesOf(failures), skips), true);
    return new BadCommands<>(settings, names, new AppliedMark(), true);
  }

  /** Adds the command on which a trial has failed. Returns false if it may be innocent. */
  public boolean adopt(BadCommands<?> trial) {
    if (!trial.offersSkip()) {
      return false;
    }
    Failure found = trial.failures.get(0);
    Past past = mark.pastOf(found.place);
    return failures.get(failures.size() - 1).place.isBefore(found.place)
        && (past == Past.UNKNOWN || past == Past.NOT_APPLIED_HERE)
        && failures.add(found);
  }

  private static boolean isShortage(Throwable thrown) {
    return Stream.iterate(
            Optional.of(thrown), Optional::isPresent, it -> it.map(Throwable::getCause))
        .limit(MAX_CAUSES)
        .map(Optional::orElseThrow)
        .anyMatch(it -> FailStop.isFatal(it) || Shortages.isReportedBy(it));
  }

  Suspect suspectOf(Running<C> command, TimerPolls polls) {
    if (isWakeUp(command.bytes(), command.decoded())) {
      return Suspect.WAKE_UP;
    } else if (polls.isFiring()) {
      return Suspect.TIMER;
    }
    return polls.hasFired() ? Suspect.EARLIER_TIMER : Suspect.NONE;
  }

  private boolean isWakeUp(ByteBuffer bytes, @Nullable C decoded) {
    try {
      for (Attachments.WakeUp<C> wakeUp : settings.attachments().wakeUps()) {
        C own = wakeUp.command().get();
        if (own.equals(decoded) || bytes.equals(ByteBuffer.wrap(codec.encode(own)))) {
          return true;
        }
      }
      return false;
    } catch (Throwable e) { // the way out must not depend on the codec
      return false;
    }
  }

  /** Describes a command without decoding it again. Called by any thread. */
  String describe(Running<C> command) {
    @Nullable C decoded = command.decoded();
    return decoded == null
        ? sizeOf(command.bytes())
        : describe(command.bytes().remaining(), () -> decoded);
  }

  private String describe(int size, Supplier<C> command) {
    try {
      return bounded(codec.describe(command.get())) + " (" + size + " bytes)";
    } catch (Throwable e) { // also a fatal one: the way out must not depend on the bad command
      return size + " bytes that the codec cannot show";
    }
  }

  /** Shows no bytes, because only the codec knows which of them are secret. */
  private static String sizeOf(ByteBuffer bytes) {
    return bytes.remaining() + " bytes";
  }
}
