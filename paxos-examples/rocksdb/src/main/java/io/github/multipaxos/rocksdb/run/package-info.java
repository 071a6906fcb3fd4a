/** The demo and the benchmark of the example, which run each member in a process of its own. */
@NullMarked
package io.github.multipaxos.rocksdb.run;

import org.jspecify.annotations.NullMarked;
