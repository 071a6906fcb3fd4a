/**
 * Runs several replicated state machines in one process. Start with {@code PaxosHost}.
 *
 * <p>The rules that this package cites are in {@code docs/internals/hosts.md}.
 */
@NullMarked
package io.github.multipaxos.host;

import org.jspecify.annotations.NullMarked;
