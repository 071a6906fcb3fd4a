/** JMH benchmarks of single components, and of the allocation of whole nodes. */
@NullMarked
package io.github.multipaxos.benchmarks.micro;

import org.jspecify.annotations.NullMarked;
