/**
 * What hosts tell each other about their groups, and its encoding (rule F2).
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#membership} and
 * {@code docs/internals/hosts.md}.
 */
@NullMarked
package io.github.multipaxos.host.report;

import org.jspecify.annotations.NullMarked;
