package io.github.multipaxos.testkit.network;

import io.github.multipaxos.message.Message;
import io.github.multipaxos.model.NodeId;

/** A message in flight. Two copies of one message are two packets. */
public record Packet(NodeId from, NodeId to, Message message) {}
