/**
 * The side of a member: an {@link io.github.multipaxos.client.member.Endpoint} runs a service, for
 * clients in its own process and in others.
 *
 * <p>The rules that this package cites are in {@code docs/internals/bounds.md} and {@code
 * docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.client.member;

import org.jspecify.annotations.NullMarked;
