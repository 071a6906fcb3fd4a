/**
 * Measures the requests of a replica by their types. Internal: no exported signature mentions these
 * types, and nothing that they measure reaches the replicated state.
 */
@NullMarked
package io.github.multipaxos.client.timing;

import org.jspecify.annotations.NullMarked;
