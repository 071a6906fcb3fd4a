package io.github.multipaxos.failure;

/** Marks what stops a node although the present command is not to blame, so no skip is offered. */
public interface NotSkippable {}
