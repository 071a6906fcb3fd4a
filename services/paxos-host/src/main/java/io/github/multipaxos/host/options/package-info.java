/**
 * What a host was started with, and the names and ids that follow from it.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#membership}, {@code
 * docs/internals/hosts.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.host.options;

import org.jspecify.annotations.NullMarked;
