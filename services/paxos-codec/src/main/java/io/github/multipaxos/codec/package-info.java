/**
 * Encodes commands that are records, without code for each command.
 *
 * <p>{@link io.github.multipaxos.codec.CborCodec} is the entry point and says which types it
 * supports and which changes of a class keep old commands readable. When a codec is created, {@code
 * TypeResolver} examines the class and builds a tree of {@code StoredType}s, one for each Java type
 * in it. These write to a {@code CborWriter} and read from a {@code CborReader}, the only classes
 * that know the format of the bytes.
 *
 * <p>The rules that this package cites are in {@code docs/internals/releases.md}, {@code
 * docs/internals/tables.md} and {@code docs/internals/bounds.md}.
 */
@NullMarked
package io.github.multipaxos.codec;

import org.jspecify.annotations.NullMarked;
