/** The adapter for Apache ZooKeeper, with Curator as its client. */
@NullMarked
package io.github.multipaxos.benchmarks.zookeeper;

import org.jspecify.annotations.NullMarked;
