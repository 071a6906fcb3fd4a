/**
 * Loads certificates from files, rotates them at run time, and decides which node a certificate
 * names. Applications can use {@link
 * io.github.multipaxos.transport.netty.credentials.RotatingCredentials} for their own endpoints.
 */
@NullMarked
package io.github.multipaxos.transport.netty.tls;

import org.jspecify.annotations.NullMarked;
