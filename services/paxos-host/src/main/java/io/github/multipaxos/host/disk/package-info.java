/**
 * The files of a host outside its logs, and the moving of logs that are not used any more.
 *
 * <p>The rules that this package cites are in {@code docs/internals/hosts.md}.
 */
@NullMarked
package io.github.multipaxos.host.disk;

import org.jspecify.annotations.NullMarked;
