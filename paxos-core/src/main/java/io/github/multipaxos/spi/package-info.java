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
 * <h2>Your own log or transport</h2>
 *
 * <ol>
 *   <li>Implement {@code DurableLog} or {@code Transport}.
 *   <li>Convert the library's objects to bytes and back. A log stores the records of the package
 *       {@code io.github.multipaxos.record}, and a transport sends those of {@code
 *       io.github.multipaxos.message}. For speed, write each {@link
 *       io.github.multipaxos.model.CommandList} in its flat form.
 *   <li>Run the test kit's {@code DurableLogConformance} or {@code TransportConformance} against
 *       your class.
 * </ol>
 *
 * <p>A transport leaves the decision whether to accept a peer to the library's {@link
 * io.github.multipaxos.spi.Handshake}, and only carries its bytes. It should implement {@code
 * redialTime}, without which some lost data directories go undetected. It should also call {@code
 * gone} on its receiver when it knows that a peer's process has ended. Otherwise a killed leader is
 * replaced only when the others notice its silence.
 *
 * <p>A {@code TableMachine} can use your log or transport too. For that, call {@code Replica.start}
 * with a function that sets them on the builder of the node. Tables on disk work only with {@code
 * FileLog}.
 */
@NullMarked
package io.github.multipaxos.spi;

import org.jspecify.annotations.NullMarked;
