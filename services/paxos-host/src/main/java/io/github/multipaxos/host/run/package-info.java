/**
 * The implementation of {@code PaxosHost}, with its start and its end.
 *
 * <p>The rules that this package cites are in {@code docs/internals/hosts.md}.
 */
@NullMarked
package io.github.multipaxos.host.run;

import org.jspecify.annotations.NullMarked;
