/**
 * The messages of {@code coordination.proto}, which documents them.
 *
 * <p>A newer release may add fields and constants. Do not implement the generated {@code OrBuilder}
 * interfaces, because new fields add methods to them.
 */
@NullMarked
package io.github.multipaxos.coordination.proto;

import org.jspecify.annotations.NullMarked;
