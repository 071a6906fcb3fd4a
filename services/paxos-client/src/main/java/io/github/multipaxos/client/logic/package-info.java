/**
 * Sessions, retries and watches of a client. No thread, socket or clock of its own, so that a
 * simulator can run it. Not exported to applications.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md}, {@code
 * docs/internals/bounds.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.client.logic;

import org.jspecify.annotations.NullMarked;
