/**
 * What an application declares: the types of its state, commands, results and events, and their
 * codecs. {@code MachineTypes} finds them for one class of state machine. The internal packages
 * reach the members of the exported classes that are not public through {@code ReplicaAccess}.
 *
 * <p>The rules that this package cites are in {@code docs/internals/bounds.md}, {@code
 * docs/internals/releases.md} and {@code docs/internals/tables.md}.
 */
@NullMarked
package io.github.multipaxos.replica.types;

import org.jspecify.annotations.NullMarked;
