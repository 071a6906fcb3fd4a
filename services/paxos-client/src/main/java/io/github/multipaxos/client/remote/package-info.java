/**
 * Clients in processes that are not members: {@link
 * io.github.multipaxos.client.remote.RemoteClient}.
 *
 * <p>The rules that this package cites are in {@code docs/internals/bounds.md} and {@code
 * docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.client.remote;

import org.jspecify.annotations.NullMarked;
