/**
 * The beans that the auto-configuration imports. Not exported.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#elections}.
 */
@NullMarked
package io.github.multipaxos.spring.boot;

import org.jspecify.annotations.NullMarked;
