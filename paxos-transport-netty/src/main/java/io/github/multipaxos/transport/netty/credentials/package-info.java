/** Reads keys and certificates, checks their names, and reloads them. All ports use it. */
@NullMarked
package io.github.multipaxos.transport.netty.credentials;

import org.jspecify.annotations.NullMarked;
