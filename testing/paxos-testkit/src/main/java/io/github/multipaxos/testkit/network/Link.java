package io.github.multipaxos.testkit.network;

import io.github.multipaxos.model.NodeId;

/** One direction between two nodes. */
public record Link(NodeId from, NodeId to) {}
