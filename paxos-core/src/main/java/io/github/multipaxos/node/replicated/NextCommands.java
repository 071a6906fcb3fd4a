package io.github.multipaxos.node.replicated;

import io.github.multipaxos.Codec;
import io.github.multipaxos.model.CommandRun;
import io.github.multipaxos.node.guard.Guards;
import io.github.multipaxos.wrapper.Calls;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the commands of a run. For tables it decodes several at once, so that they can fetch the
 * rows of all of them together (rule ST16).
 *
 * @param <C> the command type
 */
final class NextCommands<C> {

  private static final int MIN_COMMANDS = 4;
  private static final int MAX_COMMANDS = 32;

  /** Larger commands gain little, and the heap should hold only one of them at a time. */
  private static final int MAX_BYTES = 1 << 10;

  private final Codec<C> codec;
  private final Guards<C> guards;
  private final Calls.@Nullable Maker tables;
  private final ArrayDeque<C> decoded = new ArrayDeque<>();
  private boolean mayDecodeAhead;

  /** The index of the command after the last one that was taken. */
  private int next;

  NextCommands(Codec<C> codec, Guards<C> guards, Calls.@Nullable Maker tables) {
    this.codec = codec;
    this.guards = guards;
    this.tables = tables;
  }

  /**
   * Begins a run.
   *
   * @param isWhole whether all its commands will be applied, except for retries of skipped ones.
   *     The codec must not get any other
   */
  void begin(boolean isWhole) {
    mayDecodeAhead = isWhole;
    next = 0;
    decoded.clear();
  }

  /** Hands a command to the application. A second run of it gets an object of its own. */
  C take(CommandRun run, int index) {
    if (tables != null && mayDecodeAhead && index >= next) {
      if (decoded.isEmpty() && run.size() - index >= MIN_COMMANDS) {
        decodeFrom(run, index, tables);
      }
      next = index + 1;
      C command = decoded.poll();
      if (command != null) {
        guards.beginCommand(index);
        return command;
      }
    }
    guards.beginCommand(index);
    return codec.decode(run.payload(index));
  }

  private void decodeFrom(CommandRun run, int first, Calls.Maker to) {
    try {
      for (int index = first; index < Math.min(run.size(), first + MAX_COMMANDS); index++) {
        ByteBuffer bytes = run.payload(index);
        if (bytes.remaining() > MAX_BYTES || guards.bad().isRetryOfSkipped(run, index)) {
          break;
        }
        guards.beginDecoding(index, first);
        decoded.add(codec.decode(bytes));
      }
      if (decoded.size() >= MIN_COMMANDS) {
        to.expect(decoded);
      }
    } catch (Throwable e) {
      mayDecodeAhead = false; // The command fails again, after those before it.
      decoded.clear();
    }
  }
}
