/**
 * What the client port and a replica tell the status port, whose module requires neither, and what
 * both ports share.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.client.port;

import org.jspecify.annotations.NullMarked;
