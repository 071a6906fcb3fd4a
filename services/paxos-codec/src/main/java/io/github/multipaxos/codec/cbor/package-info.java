/**
 * The implementation of {@code CborCodec} and {@code CborSnapshots}, and the forms of rows, keys
 * and JSON. Read {@code CborValues} first.
 *
 * <p>The rules that this package cites are in {@code docs/internals/bounds.md}, {@code
 * docs/internals/releases.md} and {@code docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.codec.cbor;

import org.jspecify.annotations.NullMarked;
