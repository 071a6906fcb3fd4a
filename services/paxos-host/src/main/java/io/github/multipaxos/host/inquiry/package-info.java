/**
 * Asks the other hosts, answers them, and carries out what the rules then decide.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#membership} and
 * {@code docs/internals/hosts.md} and {@code docs/internals/identity.md}.
 */
@NullMarked
package io.github.multipaxos.host.inquiry;

import org.jspecify.annotations.NullMarked;
