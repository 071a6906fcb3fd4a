/**
 * Clients in processes that are not members: {@link
 * io.github.multipaxos.client.remote.RemoteClient}.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.client.remote;

import org.jspecify.annotations.NullMarked;
