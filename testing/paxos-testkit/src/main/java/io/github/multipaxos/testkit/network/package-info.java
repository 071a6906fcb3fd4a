/**
 * The network of in-memory clusters, of the simulator and of scenarios. Not API.
 *
 * <p>The rules that this package cites are in {@code docs/internals/identity.md}.
 */
@NullMarked
package io.github.multipaxos.testkit.network;

import org.jspecify.annotations.NullMarked;
