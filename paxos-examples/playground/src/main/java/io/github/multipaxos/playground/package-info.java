/**
 * The part of the playground that runs the protocol. TeaVM compiles it, with the protocol and the
 * scenario player of the test kit, to JavaScript.
 */
@NullMarked
package io.github.multipaxos.playground;

import org.jspecify.annotations.NullMarked;
