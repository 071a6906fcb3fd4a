package io.github.multipaxos.wrapper;

/**
 * Marks the reply to a command that was undone (rule TB5). All such replies have one hash, which is
 * not that of an empty result. So replicas that cannot compare their digests still notice a command
 * that has taken effect on only some of them.
 */
public interface Undone {}
