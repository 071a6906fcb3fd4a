package io.github.multipaxos.message;

import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.Versions;

/**
 * Tells the leader that the sender supports newer versions than the cluster uses (rule M11). A node
 * that does not send this message supports only the versions in use.
 *
 * @param ballot the leader's ballot
 * @param round the latest round of heartbeats that the sender has received in that ballot
 * @param versions the newest versions that the sender supports
 */
public record SupportedVersions(Ballot ballot, long round, Versions versions)
    implements Message.MembershipMessage {}
