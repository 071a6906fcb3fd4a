/**
 * Helpers to run a temporary cluster on one machine: a directory that is deleted, and a transport
 * that drops messages.
 */
@NullMarked
package io.github.multipaxos.examples.local;

import org.jspecify.annotations.NullMarked;
