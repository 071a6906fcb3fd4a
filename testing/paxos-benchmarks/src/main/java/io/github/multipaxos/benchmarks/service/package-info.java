/**
 * The command {@code service}: a service with typed requests, record rows and an index, beside the
 * same service on PostgreSQL.
 *
 * <p>Start with {@code Turns}, which measures each {@code Side}. The loads run in child processes.
 */
@NullMarked
package io.github.multipaxos.benchmarks.service;

import org.jspecify.annotations.NullMarked;
