/** The adapters for SOFAJRaft, one for each of its log storages. */
@NullMarked
package io.github.multipaxos.benchmarks.jraft;

import org.jspecify.annotations.NullMarked;
