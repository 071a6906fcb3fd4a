/**
 * Sessions, retries and watches of a client. No thread, socket or clock of its own, so that a
 * simulator can run it. Not exported to applications.
 */
@NullMarked
package io.github.multipaxos.client.logic;

import org.jspecify.annotations.NullMarked;
