/** Opens the status port from settings. */
@NullMarked
package io.github.multipaxos.operations.setup;

import org.jspecify.annotations.NullMarked;
