/**
 * Idempotency keys. {@code IdempotencyKeys} looks a key up before its command runs, keeps the
 * outcome, and expires the key. {@code EarlierKeys} does the same for the keys that were stored
 * below level 13. The rows of both are hidden tables of the state.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.replica.keys;

import org.jspecify.annotations.NullMarked;
