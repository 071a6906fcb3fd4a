package io.github.multipaxos.message;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Versions;

/**
 * Tells the leader that the sender supports a newer feature level or command version than the
 * cluster's active one (rule M11). A node that does not send this message is assumed to support
 * only the active versions.
 *
 * @param ballot the leader's ballot
 * @param round the latest round of heartbeats that the sender has received in that ballot, so that
 *     the leader can ignore a delayed older report
 * @param versions the newest versions that the sender supports
 */
public record SupportedVersions(Ballot ballot, long round, Versions versions)
    implements Message.MembershipMessage {}
