/**
 * A replicated application with commands of its own: a list of jobs.
 *
 * <p>The page {@code docs/use/embedding.md} shows {@code JobCommand}. A test checks that both are
 * the same.
 */
@NullMarked
package io.github.multipaxos.examples.jobs;

import org.jspecify.annotations.NullMarked;
