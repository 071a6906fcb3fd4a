/** Sees to it that each setting takes effect, or stops the start. Not exported to users. */
@NullMarked
package io.github.multipaxos.text.unused;

import org.jspecify.annotations.NullMarked;
