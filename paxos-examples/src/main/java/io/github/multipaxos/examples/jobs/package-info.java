/** A replicated application with commands of its own: a list of jobs. */
@NullMarked
package io.github.multipaxos.examples.jobs;

import org.jspecify.annotations.NullMarked;
