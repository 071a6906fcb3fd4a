/**
 * Calls as spans of the caller's trace. Only this package needs {@code
 * io.micrometer:micrometer-observation}.
 */
@NullMarked
package io.github.multipaxos.client.tracing;

import org.jspecify.annotations.NullMarked;
