/** What both ends of a client's connection share. Not exported. */
@NullMarked
package io.github.multipaxos.client.wire;

import org.jspecify.annotations.NullMarked;
