package io.github.multipaxos.message;

import io.github.multipaxos.model.CommandId;

/**
 * Tells the requester that the leader refuses its {@link MembershipRequest}. The refusing leader
 * has not proposed the change, and will not propose it in its ballot.
 *
 * @param request the id of the request
 * @param reason an explanation for the operator; at most {@value #MAX_REASON} characters
 */
public record MembershipRefused(CommandId request, String reason)
    implements Message.MembershipMessage {

  /** The maximum length of {@link #reason}, in characters. */
  public static final int MAX_REASON = 1024;

  /** Checks that the reason has at most {@link #MAX_REASON} characters. */
  public MembershipRefused {
    if (reason.length() > MAX_REASON) {
      throw new IllegalArgumentException(
          "reason of " + reason.length() + " characters; the limit is " + MAX_REASON);
    }
  }

  @Override
  public long bytes() {
    return 128 + 2L * reason.length();
  }
}
