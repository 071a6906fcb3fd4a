/** What the release of each member can read, as the members have announced it (rules C7 and C8). */
@NullMarked
package io.github.multipaxos.node.state.names;

import org.jspecify.annotations.NullMarked;
