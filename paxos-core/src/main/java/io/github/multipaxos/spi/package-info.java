/**
 * The interfaces that an application can implement to replace parts of the library: the durable log
 * with its snapshots, and the transport.
 *
 * <p>Each interface documents its guarantees, the threads that call it, and how the node reacts if
 * the implementation fails. The test kit has a conformance suite for each.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md} and {@code
 * docs/internals/identity.md}.
 *
 * <p>Begin with {@link io.github.multipaxos.spi.RecordStore} and {@link
 * io.github.multipaxos.spi.Connector}, as {@code docs/use/own-log-and-transport.md} does. The
 * library builds a {@code DurableLog} and a {@code Transport} around them.
 *
 * <p>If you implement {@code Transport} itself, it leaves the decision whether to accept a peer to
 * the library's {@link io.github.multipaxos.spi.Handshake}, and only carries its bytes. It should
 * implement {@code redialTime}, without which some lost data directories go undetected. It should
 * also call {@code gone} on its receiver when it knows that a peer's process has ended. Otherwise a
 * killed leader is replaced only when the others notice its silence.
 *
 * <p>A {@code TableMachine} can use your log or transport too. For that, call {@code Replica.start}
 * with a function that sets them on the builder of the node. Tables on disk work only with a {@code
 * FileLog}, which may have your {@code RecordStore}.
 */
@NullMarked
package io.github.multipaxos.spi;

import org.jspecify.annotations.NullMarked;
