/**
 * What the node knows of the wrappers that the library puts around the state machine of an
 * application. Internal: the exported wrappers mention none of these types.
 */
@NullMarked
package io.github.multipaxos.wrapper;

import org.jspecify.annotations.NullMarked;
