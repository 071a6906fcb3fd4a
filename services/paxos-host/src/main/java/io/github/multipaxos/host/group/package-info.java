/**
 * The nodes that the application has started on a host, and how each opens its replica.
 *
 * <p>The rules that this package cites are in {@code docs/internals/identity.md} and {@code
 * docs/internals/hosts.md}.
 */
@NullMarked
package io.github.multipaxos.host.group;

import org.jspecify.annotations.NullMarked;
