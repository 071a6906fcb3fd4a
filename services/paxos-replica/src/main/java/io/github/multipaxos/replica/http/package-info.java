/**
 * Requests over HTTP: how they reach a replica, and how their failures are answered.
 *
 * <p>The rules that this package cites are in {@code docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.replica.http;

import org.jspecify.annotations.NullMarked;
