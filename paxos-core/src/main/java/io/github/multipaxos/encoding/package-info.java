/**
 * Converts log records and messages to bytes and back.
 *
 * <p>Decoding is safe for any bytes: the result is a value or an exception, and each length is
 * checked before memory is allocated. The type code of a record is never reused for another type.
 *
 * <p>Read {@link io.github.multipaxos.encoding.RecordCodec} first.
 */
@NullMarked
package io.github.multipaxos.encoding;

import org.jspecify.annotations.NullMarked;
