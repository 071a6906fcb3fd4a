/**
 * The implementation of {@code Replica}: its start, its calls and its end. Read {@code
 * ReplicaBuilder} first.
 */
@NullMarked
package io.github.multipaxos.replica.member;

import org.jspecify.annotations.NullMarked;
