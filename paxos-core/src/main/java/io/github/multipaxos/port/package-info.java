/** What the client port tells the status port, whose modules do not require each other. */
@NullMarked
package io.github.multipaxos.port;

import org.jspecify.annotations.NullMarked;
