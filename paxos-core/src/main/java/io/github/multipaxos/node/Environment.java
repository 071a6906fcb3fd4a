package io.github.multipaxos.node;

import io.github.multipaxos.NodeEvent;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The components that differ between a {@link ThreadedNode} and a {@link SteppedNode}.
 *
 * @param failStop stops the node
 * @param reader runs blocking disk I/O, such as log reads for peers and snapshot transfers
 * @param writer runs slow tasks: writes snapshots, and deletes the log segments and older snapshots
 *     that they supersede
 * @param events receives the events of the node, on several threads
 * @param observer is called after each step of the protocol core, on the protocol thread
 * @param appliesInline returns whether the protocol thread passes newly chosen decrees to {@link
 *     InlineApply}, which applies them or wakes the apply thread. Only a simulator returns false
 *     from {@code appliesInline}; the decrees then stay queued until the simulator runs the applier
 */
record Environment(
    FailStop failStop,
    Executor reader,
    Executor writer,
    Consumer<NodeEvent> events,
    StepObserver observer,
    BooleanSupplier appliesInline) {}
