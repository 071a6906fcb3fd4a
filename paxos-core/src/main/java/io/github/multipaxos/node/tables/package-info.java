/**
 * What tables add to the stored hashes: the censuses of their keys and values, and their
 * comparison. The rules are in docs/internals/releases.md and docs/internals/tables.md.
 */
@NullMarked
package io.github.multipaxos.node.tables;

import org.jspecify.annotations.NullMarked;
