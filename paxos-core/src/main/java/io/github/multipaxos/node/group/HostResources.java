package io.github.multipaxos.node.group;

import io.github.multipaxos.NodeEvent;
import io.github.multipaxos.model.Identity;
import io.github.multipaxos.node.base.FailStop;
import io.github.multipaxos.node.base.Scheduler;
import io.github.multipaxos.node.base.StepObserver;
import io.github.multipaxos.node.base.Ticks;
import io.github.multipaxos.node.base.UserCode;
import io.github.multipaxos.node.observe.Stopwatch;
import io.github.multipaxos.node.peers.PeerLinks;
import io.github.multipaxos.node.storage.FoundRecords;
import io.github.multipaxos.spi.DurableLog;
import java.util.function.Consumer;

/**
 * What a host hands to a group. The group uses these, but neither opens, starts nor closes them.
 *
 * @param identity the identity that the log has given this process
 * @param log the open log
 * @param found what the log contained when it was opened
 * @param links the transport, the routes and the admission of voters
 * @param scheduler executes the group's work
 * @param ticks the clock
 * @param failStop stops the node
 * @param stopwatch measures the log, the state machine and the operations
 * @param userCode tracks the application code that runs on the host's threads
 * @param events receives the events of the group, on several threads
 * @param observer is called after each step of the protocol core
 */
public record HostResources(
    Identity identity,
    DurableLog log,
    FoundRecords found,
    PeerLinks links,
    Scheduler scheduler,
    Ticks ticks,
    FailStop failStop,
    Stopwatch stopwatch,
    UserCode userCode,
    Consumer<NodeEvent> events,
    StepObserver observer) {}
