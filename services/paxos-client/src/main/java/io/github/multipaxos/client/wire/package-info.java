/**
 * What both ends of a client's connection share. Not exported.
 *
 * <p>The rules that this package cites are in {@code docs/internals/bounds.md}.
 */
@NullMarked
package io.github.multipaxos.client.wire;

import org.jspecify.annotations.NullMarked;
