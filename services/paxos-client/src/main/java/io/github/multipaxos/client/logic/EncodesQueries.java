package io.github.multipaxos.client.logic;

/**
 * Marks the state machine of a test. Its embedded clients encode each query and its result, and so
 * fail where a remote client would (rule RL6).
 */
public interface EncodesQueries {}
