package io.github.multipaxos.node.state.skip;

import io.github.multipaxos.node.state.skip.AppliedMark.Past;
import io.github.multipaxos.wrapper.CommandName;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What an operator is told about a command that throws or hangs (rule L18). It has a setting that
 * is ready to copy only if nothing is known against the skip.
 *
 * @param past what is known about the command
 * @param hasPeers whether the cluster has another member
 * @param suspect what else may be the cause
 * @param command the description of the command
 * @param name the name of the command
 */
record SkipAdvice(Past past, boolean hasPeers, Suspect suspect, String command, CommandName name) {

  private static final int MAX_CHARS = 500;
  private static final String LAST_RESORT =
      "The last resort is to skip the command, which is irreversible. ";

  /** A possible cause of the failure, other than the command. */
  enum Suspect {
    NONE(""),
    EARLIER_TIMER(
        "A timer has fired during this command. If the stack shows that timer, no skip helps: deploy"
            + " a correction. "),
    TIMER(
        "A timer was firing. No skip helps then, because the timer fires again at the next command:"
            + " deploy a correction. "),
    WAKE_UP(
        "It is the command of wakeUp(…). If a timer has thrown, no skip helps, because the timer"
            + " fires again at the next command: deploy a correction. "),
    SHORTAGE(
        "The process lacks memory or disk space, which can hit any command: give it more (java"
            + " -Xmx), and restart it. ");

    private final String text;

    Suspect(String text) {
      this.text = text;
    }
  }

  /** Returns whether the command is the only suspect, and no replica is known to have passed it. */
  boolean isPlain() {
    return suspect == Suspect.NONE && !isPassed();
  }

  private boolean isPassed() {
    return past == Past.APPLIED || past == Past.PASSED_BY_PEER;
  }

  /** Says who may have applied the command. */
  private String knowledge() {
    String peers = hasPeers ? ", or another member," : "";
    return switch (past) {
      case APPLIED ->
          "This node or a peer has applied this command before, so it may have been acknowledged:"
              + " go back to the previous release, or whichever has applied it. ";
      case PASSED_BY_PEER ->
          "A peer has got past this command, so it may have been acknowledged: go back to the"
              + " previous release, or run that of the peer. ";
      case UNKNOWN ->
          "It cannot be known whether this node before its restart"
              + peers
              + " has applied and acknowledged this command. If the release has changed, try the"
              + " previous release. ";
      case NOT_APPLIED_HERE ->
          hasPeers
              ? "It cannot be known whether another member has applied and acknowledged this"
                  + " command. If one has, go back to the previous release. "
              : "No member has applied this command. ";
    };
  }

  /**
   * Returns the advice. What loses nothing comes first, and the skip comes last.
   *
   * @param repair says how to correct the code, and begins in lower case
   * @param note precedes the setting
   * @param setting all names that the members need
   */
  String text(String repair, String note, List<CommandName> setting) {
    String start = "The command: " + command + ". " + suspect.text;
    if (isPassed()) {
      return start
          + knowledge()
          + (past == Past.PASSED_BY_PEER
              ? "If the peer's status shows it as skipped, give this node the peer's setting. "
              : "")
          + "Otherwise "
          + repair
          + ". "
          + LAST_RESORT
          + "It would lose the effect of the command, and is refused unless you accept that: append "
          + CommandName.ACCEPT_LOSS
          + " to its name, "
          + name
          + ", add that to skip-commands, and restart all members.";
    }
    start += (suspect == Suspect.NONE ? "First " : "Otherwise ") + repair + ". " + knowledge();
    if (suspect != Suspect.NONE && suspect != Suspect.EARLIER_TIMER) {
      return start
          + LAST_RESORT
          + "Only if the command itself proves to be the cause, on every member, add its name, "
          + name
          + ", to skip-commands, and restart them all.";
    }
    return start
        + "If this node has been rolled back, run the newer release again. "
        + LAST_RESORT
        + note
        + "Only if no member has ever got past this command, restart all members, also witnesses,"
        + " with the setting skip-commands="
        + setting.stream().map(CommandName::toString).collect(Collectors.joining(","))
        + " (in the settings file, PAXOS_SKIP_COMMANDS in the environment, paxos.skip-commands in"
        + " Spring, after --set for a server, skipCommands(…) of the builder).";
  }

  /** A client chooses the text, and must not be able to forge lines of the log. */
  static String bounded(String text) {
    String head = text.substring(0, Math.min(text.length(), MAX_CHARS));
    return head.replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]", " ")
            .replace("skip-commands=", "skip-commands ")
        + (text.length() > MAX_CHARS ? "… (" + text.length() + " characters)" : "");
  }
}
