/** The program that runs a member of the coordination service for remote clients. */
@NullMarked
package io.github.multipaxos.server.coordination;

import org.jspecify.annotations.NullMarked;
