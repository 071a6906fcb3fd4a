/**
 * Tables on disk, in a disposable RocksDB database (rules ST1 to ST10, ST14 and ST15). Not API.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md} and {@code
 * docs/internals/bounds.md}.
 */
@NullMarked
package io.github.multipaxos.table.rocksdb;

import org.jspecify.annotations.NullMarked;
