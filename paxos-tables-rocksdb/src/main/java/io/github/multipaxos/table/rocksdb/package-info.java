/** Tables on disk, in a disposable RocksDB database (rules ST1 to ST10). Not API. */
@NullMarked
package io.github.multipaxos.table.rocksdb;

import org.jspecify.annotations.NullMarked;
