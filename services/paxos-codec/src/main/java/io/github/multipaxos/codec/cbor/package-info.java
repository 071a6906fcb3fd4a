/**
 * The implementation of {@code CborCodec} and {@code CborSnapshots}, and the forms of rows, keys
 * and JSON. Read {@code CborValues} first.
 */
@NullMarked
package io.github.multipaxos.codec.cbor;

import org.jspecify.annotations.NullMarked;
