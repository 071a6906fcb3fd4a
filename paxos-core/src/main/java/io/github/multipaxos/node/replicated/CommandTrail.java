package io.github.multipaxos.node.replicated;

import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Command;
import io.github.multipaxos.model.CommandId;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.node.guard.ClusterNote;
import io.github.multipaxos.node.guard.RecordedKind;
import io.github.multipaxos.node.state.AppliedCommands;
import io.github.multipaxos.node.state.Checkpoint;
import io.github.multipaxos.node.state.MachineKind;
import io.github.multipaxos.node.state.erase.ErasureNote;
import io.github.multipaxos.node.state.names.Announcement;
import io.github.multipaxos.node.state.names.MemberNames;
import io.github.multipaxos.node.state.skip.Skips;
import io.github.multipaxos.protocol.step.GrantMark;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Follows chosen decrees as {@link ReplicatedState} does, but without a state machine, so that a
 * tool can say when each command was applied, and which ones were not (rules T2, C6, C8, C12 and
 * L18). That is exact from slot 1 or from a snapshot on, and until a slot is missing.
 */
public final class CommandTrail {

  /** What has become of a chosen command. */
  public enum Fate {
    /** The state machine gets it. */
    PASSED,
    /** The earlier slots that would tell are missing. */
    UNKNOWN,
    /** It was chosen before, or its origin has restarted since (rule C6). */
    DUPLICATE,
    /** A fence has dropped it (rule C8), or its grant has ended (rule C12). */
    DROPPED,
    /** An operator has had it skipped, or an earlier attempt of it (rule L18). */
    SKIPPED
  }

  private final NavigableMap<Long, Checkpoint> snapshots = new TreeMap<>();
  private final Map<NodeId, Set<String>> announced = new HashMap<>();
  private final Skips skips;
  private final Function<ByteBuffer, Optional<ByteBuffer>> retryKeys;
  private AppliedCommands applied = new AppliedCommands();
  private MemberNames names = MemberNames.NONE;
  private ClusterConfiguration members = ClusterConfiguration.UNKNOWN;
  private Set<String> latestNames = Set.of();
  private long slot;
  private long timeMillis;
  private boolean isExact = true;

  /**
   * Begins before slot 1.
   *
   * @param stored the library's part of the intact snapshots
   * @param retryKeys returns what the attempts of a command have in common
   */
  public CommandTrail(
      Collection<Checkpoint> stored, Function<ByteBuffer, Optional<ByteBuffer>> retryKeys) {
    stored.forEach(it -> snapshots.put(it.slot(), it));
    this.retryKeys = retryKeys;
    this.skips = snapshots.isEmpty() ? Skips.NONE : snapshots.lastEntry().getValue().skips();
    snapshots.descendingMap().values().forEach(it -> it.names().all().forEach(this::noteNames));
  }

  /** Returns the kind that the value of the {@linkplain RecordedKind#FACT local fact} records. */
  public static MachineKind kindOf(byte[] fact) {
    return RecordedKind.decode(fact);
  }

  /** Returns whether a command is the library's own, and not one of the application. */
  public static boolean isAnnouncement(Command command) {
    return command.id().boot() < 0;
  }

  /** Returns a command in words, if it is a {@link ClusterNote} or a grant note. */
  public static Optional<String> noteIn(Command command) {
    if (!isNote(command.id())) {
      return Optional.empty();
    }
    try {
      ByteBuffer payload = command.payload().buffer();
      return Optional.of(
          ClusterNote.hasId(command.id())
              ? ClusterNote.decode(payload).text()
              : GrantMark.Note.decode(command.id(), payload).text());
    } catch (IllegalArgumentException e) {
      return Optional.of("a later release has written it");
    }
  }

  private static boolean isNote(CommandId id) {
    return ClusterNote.hasId(id) || GrantMark.Note.hasId(id);
  }

  /** Takes the names from an announcement that need not be chosen. */
  public void noteNames(Command announcement) {
    // An erasure note only has the bytes of an announcement.
    if (!ErasureNote.hasId(announcement.id()) && !isNote(announcement.id())) {
      decode(announcement).ifPresent(it -> noteNames(announcement.id().origin(), it.names()));
    }
  }

  private void noteNames(NodeId member, Set<String> said) {
    announced.put(member, said);
    latestNames = said.isEmpty() ? latestNames : said;
  }

  private static Optional<Announcement> decode(Command announcement) {
    try {
      return Optional.of(Announcement.decode(announcement.payload().buffer()));
    } catch (IllegalArgumentException | IndexOutOfBoundsException | BufferUnderflowException e) {
      return Optional.empty(); // a later release has written it
    }
  }

  /** Returns the names of a member's codec, or else of another member's; empty if none has any. */
  public Set<String> namesOf(NodeId member) {
    Set<String> own = announced.getOrDefault(member, Set.of());
    return own.isEmpty() ? latestNames : own;
  }

  /** Returns the replicated time of the last slot if {@link #isExact}, and else a lower bound. */
  public long timeMillis() {
    return timeMillis;
  }

  /** Returns whether all slots since the beginning, or since a snapshot, have been seen. */
  public boolean isExact() {
    return isExact;
  }

  /** Returns the last slot that was followed. */
  public long slot() {
    return slot;
  }

  /** Follows the chosen decree of a slot above {@link #slot}, and reports its commands. */
  public void follow(long next, Decree decree, BiConsumer<Command, Fate> fates) {
    isExact &= next == slot + 1;
    Map.Entry<Long, Checkpoint> before = snapshots.lowerEntry(next);
    if (!isExact && before != null && before.getKey() >= slot) {
      continueFrom(before.getValue());
      isExact = next == before.getKey() + 1;
    }
    slot = next;
    applied.grants().beginSlot(next, decree);
    if (decree instanceof Decree.StopSign sign) {
      members = sign.next();
      names = names.within(members);
    } else if (decree instanceof Decree.CommandBatch batch) {
      timeMillis = Math.max(timeMillis + batch.elapsedMillis(), batch.clockMillis()); // rule T2
      for (Command command : batch.commands()) {
        if (ClusterNote.hasId(command.id())) {
          continue;
        }
        if (GrantMark.Note.hasId(command.id())) {
          applied.grants().onNote(GrantMark.Note.decode(command.id(), command.payload().buffer()));
        } else if (isAnnouncement(command)) {
          Optional<Announcement> said = decode(command);
          said.ifPresent(it -> names = names.after(command.id(), it, slot, members));
          isExact &= said.isPresent();
          noteNames(command);
        } else {
          fates.accept(command, fateOf(command));
        }
      }
    }
  }

  private void continueFrom(Checkpoint snapshot) {
    applied = snapshot.applied().copy();
    names = snapshot.names();
    members = snapshot.configuration();
    timeMillis = snapshot.timeMillis();
    names.all().forEach(this::noteNames);
  }

  private Fate fateOf(Command command) {
    CommandId id = command.id();
    if (isExact && names.drops(id.origin(), id.boot(), id.sequence()) && !applied.contains(id)) {
      names = names.afterDropping(id);
      return Fate.DROPPED;
    } else if (isExact && applied.grants().drops(id)) {
      return Fate.DROPPED;
    }
    applied.grants().onPassed(id, 1);
    if (!applied.add(id)) {
      return Fate.DUPLICATE;
    } else if (skips.lastSlot() > 0 && isSkipped(command)) {
      return Fate.SKIPPED;
    }
    return isExact ? Fate.PASSED : Fate.UNKNOWN;
  }

  private boolean isSkipped(Command command) {
    Skips earlier = skips.through(slot);
    return earlier.contains(command.id())
        || retryKeys
            .apply(command.payload().buffer())
            .filter(earlier::containsRetryKey)
            .isPresent();
  }
}
