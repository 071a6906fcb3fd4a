package io.github.multipaxos.node.state;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Coded;
import io.github.multipaxos.SkippedCommand;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.node.base.Attachments;
import io.github.multipaxos.node.base.CommandName;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.StateMachineFailure;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Tells the operator how to skip a command that has stopped the node, and recognizes the commands
 * that the setting {@code skip-commands} names (rule L18).
 *
 * @param <C> the command type
 */
final class BadCommands<C> {

  private static final Logger LOG = AsyncLogger.of("io.github.multipaxos.node");
  private static final int MAX_CHARS = 500;

  /** The code with which the sessions report a failure outside of the command. */
  private static final String NOT_SKIPPABLE = "NOT_SKIPPABLE";

  private final Codec<C> codec;
  private final boolean isWitness;
  private final List<CommandName> named;
  private final List<Attachments.WakeUp<C>> wakeUps;
  private int passed;
  private long nextSlot;

  BadCommands(Codec<C> codec, boolean isWitness, Attachments<C> attachments) {
    this.codec = codec;
    this.isWitness = isWitness;
    this.wakeUps = attachments.wakeUps();
    this.named =
        attachments.skipped().stream()
            .distinct()
            .sorted(Comparator.comparing(CommandName::slot))
            .toList();
    onReached(0, Skips.NONE);
  }

  /** Returns the next slot that the setting names; 0 if there is none. */
  long nextSlot() {
    return nextSlot;
  }

  /** Returns the last slot that the setting names; 0 if there is none. */
  long lastSlot() {
    return named.isEmpty() ? 0 : named.get(named.size() - 1).slot();
  }

  /** Moves on to the names after a slot, and reports those that have had no effect. */
  void onReached(long slot, Skips skips) {
    for (; passed < named.size() && named.get(passed).slot() <= slot; passed++) {
      if (!skips.contains(named.get(passed))) {
        LOG.warn(
            "skip-commands names a command that this node has applied, or that is not in its log"
                + " name={} next=compare the setting with the error that has printed it",
            named.get(passed));
      }
    }
    nextSlot = passed < named.size() ? named.get(passed).slot() : 0;
  }

  /** Returns the record of a command's skip, if the setting names the command. */
  Optional<Skips.Skip> skip(CommandName name, CommandRun run, int index) {
    if (!named.contains(name)) {
      return Optional.empty();
    }
    SkippedCommand command =
        SkippedCommand.of(name.slot(), run.id(index), describe(run.payload(index)));
    LOG.warn(
        "skips a command slot={} id={} command={}",
        command.slot(),
        command.id(),
        command.description());
    ByteBuffer key = retryKey(run, index); // a view, which would keep the batch in memory
    ByteBuffer copy = ByteBuffer.allocate(key.remaining()).put(key).flip();
    return Optional.of(new Skips.Skip(command, name.fingerprint(), copy));
  }

  /** Returns no bytes if the command has no key. */
  ByteBuffer retryKey(CommandRun run, int index) {
    try {
      return codec.retryKey(run.payload(index)).orElse(ByteBuffer.allocate(0));
    } catch (RuntimeException e) { // decode() reports the malformed command
      return ByteBuffer.allocate(0);
    }
  }

  /**
   * Returns the failure with which the node stops.
   *
   * @param what says what has happened, and where
   * @param repair says what a new release must change
   * @throws Error if that was thrown and affects the whole process
   */
  StateMachineFailure failure(
      String what,
      String repair,
      Throwable thrown,
      CommandName name,
      ByteBuffer bytes,
      Skips skips) {
    String summary = what + ": " + bounded(thrown.toString());
    if (thrown instanceof Coded coded && coded.code().equals(NOT_SKIPPABLE)) {
      return new StateMachineFailure(
          summary + ". No setting helps, because the command is not the cause; " + repair, thrown);
    }
    String warning =
        isWakeUp(bytes)
            ? "It is the command of wakeUp(…). If a timer has thrown, no skip helps, because the"
                + " timer fires again at the next command: deploy a correction. "
            : "";
    String advice = ". The command: " + describe(bytes) + ". " + warning + howToSkip(name, skips);
    if (thrown instanceof Error error && FailStop.isFatal(error)) {
      LOG.error("{}{}", summary, advice); // a command can ask for more memory than any heap has
      throw error;
    }
    return new StateMachineFailure(summary, advice + " Otherwise " + repair, thrown);
  }

  /** A client may have sent the same command, so the error still has the setting. */
  private boolean isWakeUp(ByteBuffer bytes) {
    try {
      return wakeUps.stream()
          .anyMatch(it -> bytes.equals(ByteBuffer.wrap(codec.encode(it.command().get()))));
    } catch (Throwable e) { // the way out must not depend on the codec
      return false;
    }
  }

  /** Keeps the names that this node, or another one, may still need. */
  private String howToSkip(CommandName name, Skips skips) {
    Stream<CommandName> kept =
        named.stream().filter(it -> it.slot() > name.slot() || skips.contains(it));
    String value =
        Stream.concat(kept, Stream.of(name))
            .map(CommandName::toString)
            .collect(Collectors.joining(","));
    boolean isMistaken = !named.stream().allMatch(skips::contains);
    return (isMistaken ? "The present setting does not name it. " : "")
        + "After a rollback, run the newer release again: a skip would lose what it has applied. If"
        + " no member has ever got past this command, skip it: restart all members, also witnesses,"
        + " with the setting skip-commands="
        + value
        + " (after --set for a server, PAXOS_SKIP_COMMANDS in the environment, paxos.skip-commands"
        + " in Spring, skipCommands(…) of the builder).";
  }

  /** Shows no bytes, because only the codec knows which of them are secret. */
  private String describe(ByteBuffer bytes) {
    int size = bytes.remaining();
    if (isWitness) {
      return size + " bytes";
    }
    try {
      return bounded(codec.describe(codec.decode(bytes)));
    } catch (Throwable e) { // also a fatal one: the way out must not depend on the bad command
      return size + " bytes that the codec cannot show";
    }
  }

  /** A client chooses the text, and must not be able to forge lines of the log. */
  static String bounded(String text) {
    String head = text.substring(0, Math.min(text.length(), MAX_CHARS));
    return head.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]", " ")
            .replace("skip-commands=", "skip-commands ")
        + (text.length() > MAX_CHARS ? "… (" + text.length() + " characters)" : "");
  }
}
