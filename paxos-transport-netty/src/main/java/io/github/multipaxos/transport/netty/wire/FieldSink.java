package io.github.multipaxos.transport.netty.wire;

import io.github.multipaxos.model.Bytes;

/**
 * Receives the fields of a protobuf message in the order of the schema. A <i>submessage</i> is a
 * field that is itself a message. Each message is encoded in two passes: a {@link FieldMeasure}
 * computes the length of each submessage, because the length precedes the content, and a {@link
 * FieldWriter} then writes the bytes. The encoder makes the same calls in both passes, so it need
 * not build an intermediate object for each submessage.
 *
 * <p>As usual in proto3, a field that is 0 or empty is omitted, unless it is a submessage.
 */
interface FieldSink {

  /** Adds a varint field, without ZigZag encoding. */
  void number(int field, long value);

  /** Adds a {@code fixed64}. */
  void fixed64(int field, long value);

  /** Adds a {@code fixed32}. */
  void fixed32(int field, int value);

  /** Adds a {@code bytes} or {@code string} field. */
  void bytes(int field, Bytes value);

  /** Begins a submessage. Returns a handle to pass to the matching call of {@link #end}. */
  int begin(int field);

  /** Ends a submessage. */
  void end(int submessage);
}
