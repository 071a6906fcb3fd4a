/**
 * Makes each call on tables a transaction, and fires the timers that a request may fire. Read
 * {@code Transactions} first. The rules are in docs/internals/tables.md and
 * docs/internals/bounds.md.
 */
@NullMarked
package io.github.multipaxos.replica.transaction;

import org.jspecify.annotations.NullMarked;
