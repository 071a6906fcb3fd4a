/** The adapter for an installed etcd, with jetcd as its client. */
@NullMarked
package io.github.multipaxos.benchmarks.etcd;

import org.jspecify.annotations.NullMarked;
