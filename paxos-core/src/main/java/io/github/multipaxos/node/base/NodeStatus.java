package io.github.multipaxos.node.base;

import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.SnapshotTransfer;
import io.github.multipaxos.model.Ballot;
import io.github.multipaxos.model.ClusterConfiguration;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.model.Versions;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * The part of {@link NodeDetails} that is cheap to read, which documents the components.
 *
 * @param stalled how long the node has been held up: its lag if it is behind, and else its stall
 */
public record NodeStatus(
    Identity identity,
    Role role,
    Optional<NodeId> leader,
    Ballot ballot,
    long chosenSlot,
    long knownSlot,
    long appliedSlot,
    long snapshotSlot,
    Optional<SnapshotTransfer> transfer,
    int pendingOperations,
    long pendingBytes,
    ClusterConfiguration members,
    SortedMap<NodeId, PeerStatus> peers,
    SortedMap<NodeId, Versions> supported,
    SortedSet<NodeId> awaited,
    Duration sinceIteration,
    Duration stalled,
    Optional<String> shortage,
    long damagedRecords,
    Optional<Duration> certificateValidity,
    Optional<String> failure) {}
