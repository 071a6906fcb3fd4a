/** The commands and reads of clients, from their arrival until they are chosen or answered. */
@NullMarked
package io.github.multipaxos.protocol.requests;

import org.jspecify.annotations.NullMarked;
