package io.github.multipaxos.wrapper;

/**
 * Says what one component of a state with tables adds to the digest (rule RL4).
 *
 * @param table the stored name of a table, a cell, deadlines or tokens
 * @param sum the sum of the hashes of its rows, which is 0 if it is empty
 */
public record TableValues(String table, long sum) {}
