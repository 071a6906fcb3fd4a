/**
 * Idempotency keys. {@code IdempotencyKeys} looks a key up before its command runs, keeps the
 * outcome, and expires the key. It keeps the keys in hidden tables of the state: through the
 * store's {@code KeyRows}, and below level 13 through {@code EarlierKeys}.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.replica.keys;

import org.jspecify.annotations.NullMarked;
