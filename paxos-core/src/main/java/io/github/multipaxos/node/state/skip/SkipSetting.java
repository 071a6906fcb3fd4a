package io.github.multipaxos.node.state.skip;

import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.wrapper.CommandName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The names in the setting {@code skip-commands}, and what has become of them (rule L18). Changed
 * by the applier, and read by any thread.
 */
public final class SkipSetting {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");

  private final List<CommandName> named;
  private final boolean isShared;
  private final List<CommandName> found = new CopyOnWriteArrayList<>();
  private final List<CommandName> refused = new CopyOnWriteArrayList<>();
  private int passed;
  private volatile long nextSlot;

  /**
   * Creates the setting.
   *
   * @param isShared whether it may have names for others, such as the other groups of a host
   */
  SkipSetting(List<CommandName> names, boolean isShared) {
    this.named =
        names.stream().distinct().sorted(Comparator.comparingLong(CommandName::slot)).toList();
    this.isShared = isShared;
    onReached(0, Skips.NONE);
  }

  /** Returns the next slot that the setting names; 0 if there is none. */
  public long nextSlot() {
    return nextSlot;
  }

  /** Returns whether a command of this slot may be skipped although it has been applied. */
  boolean acceptsLossIn(long slot) {
    return named.stream().anyMatch(it -> it.slot() == slot && it.acceptsLoss());
  }

  /** Returns the last slot that may be skipped if a store has applied those through this one. */
  public long lastSlotDespite(long heldThrough) {
    return named.stream()
        .filter(it -> it.acceptsLoss() || it.slot() > heldThrough)
        .mapToLong(CommandName::slot)
        .max()
        .orElse(0);
  }

  /** Moves on to the names after a slot, and reports those that fit no command. */
  void onReached(long slot, Skips skips) {
    for (; passed < named.size() && named.get(passed).slot() <= slot; passed++) {
      CommandName name = named.get(passed);
      if (!isShared && !skips.contains(name) && !refused.contains(name)) {
        LOG.warn(
            "skip-commands names a command that this node has applied, or that is not in its log"
                + " name={} next=compare the setting with the error that has printed it",
            name);
      }
    }
    nextSlot = passed < named.size() ? named.get(passed).slot() : 0;
  }

  /** Returns the entry for a command; one that accepts a loss, if there are two. */
  Optional<CommandName> entryOf(CommandName command) {
    return named.stream()
        .filter(it -> it.fits(command))
        .max(Comparator.comparing(CommandName::acceptsLoss));
  }

  /** Returns whether a command of the next slot is named, without an acceptance of its loss. */
  boolean namesPlainly(Decree decree, SlotCursor<?> at) {
    found.clear();
    if (decree instanceof Decree.CommandBatch batch) {
      for (CommandRun run : batch.commandList().runs()) {
        for (int index = 0; index < run.size(); index++) {
          entryOf(at.nameOf(run, index)).ifPresent(found::add);
        }
      }
    }
    return !found.stream().allMatch(CommandName::acceptsLoss);
  }

  void refuse(CommandName entry) {
    refused.add(entry);
    LOG.warn("{}", refusalOf(entry));
  }

  private static String refusalOf(CommandName entry) {
    return "this node does not skip the command "
        + entry
        + ", because it or a peer has applied it. Remove it from skip-commands on all members, and"
        + " run the release that has applied it";
  }

  boolean hasRefused() {
    return !refused.isEmpty();
  }

  Stream<NodeWarning> warnings() {
    return refused.stream().map(it -> NodeWarning.of(NodeWarning.SKIP_REFUSED, refusalOf(it)));
  }

  /** Returns whether the setting has a name that has had no effect, and may be mistyped. */
  boolean isMistaken(Skips skips) {
    return !isShared && !named.stream().allMatch(it -> skips.contains(it) || refused.contains(it));
  }

  /** Adds names to those that this node, or another one, may still need. */
  List<CommandName> with(List<CommandName> more, Skips skips) {
    long slot = more.get(0).slot();
    Stream<CommandName> kept =
        named.stream()
            .filter(it -> isShared || it.slot() > slot || skips.contains(it) || found.contains(it))
            .filter(it -> !refused.contains(it));
    return Stream.concat(kept, more.stream()).distinct().toList();
  }
}
