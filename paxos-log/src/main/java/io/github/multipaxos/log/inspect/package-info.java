/**
 * Reads a log that may be damaged or in use, and reports what it finds to a {@link
 * io.github.multipaxos.log.inspect.LogVisitor}.
 *
 * <p>An inspection never writes, and continues even after damage that would keep a node from
 * starting. It classifies damage with the same code as log recovery.
 *
 * <p>Read {@link io.github.multipaxos.log.inspect.LogInspection} first, then {@code
 * SegmentInspection}.
 */
@NullMarked
package io.github.multipaxos.log.inspect;

import org.jspecify.annotations.NullMarked;
