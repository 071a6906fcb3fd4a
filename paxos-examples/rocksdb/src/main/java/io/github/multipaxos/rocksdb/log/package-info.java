/** A log that keeps its records in RocksDB. */
@NullMarked
package io.github.multipaxos.rocksdb.log;

import org.jspecify.annotations.NullMarked;
