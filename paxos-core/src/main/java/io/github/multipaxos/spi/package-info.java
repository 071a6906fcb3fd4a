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
 * exchangesClusterIds} and {@code redialTime}, without which some lost or copied data directories
 * go undetected. It should also call {@code gone} on its receiver when it knows that a peer's
 * process has ended. Otherwise a killed leader is replaced only when the others notice its silence.
 *
 * <p>A {@code TableMachine} can use your log or transport too. For that, call {@code Replica.start}
 * with a function that sets them on the builder of the node. Tables on disk work only with {@code
 * FileLog}.
 *
 * <h2>A log or a transport of the first release</h2>
 *
 * <ul>
 *   <li>Implement the new abstract methods as their Javadoc says. A wrapper must also forward the
 *       default methods. {@code DurableLog.open} takes the initial voters.
 *   <li>{@code FailureListener.shortOfSpace} is {@code shortage}, and {@code shortageEnded} ends
 *       it. {@code Acquaintance} and its {@code process} are {@code KnownPeer} and its {@code
 *       bootId}; also store {@code reached}. The methods {@code note}, {@code isDisowned} and
 *       {@code disown} of {@code PeerMemory} are {@code put}, {@code isRejected} and {@code
 *       reject}.
 *   <li>{@code Receiver.handshake} takes the place of {@code vouched} and {@code disowned}.
 *   <li>Also store and send {@code StopSign} and {@code CommandBatch.elapsedMillis}. Also send
 *       {@code clockMillis} of {@code Promise} and {@code HeartbeatAck}, {@code Decrees.prefix} and
 *       {@code StateHash.basis}. Decode all of them with their canonical constructors.
 *   <li>Also send {@code Introduction}, {@code Reachability}, {@code Relayed}, {@code
 *       MembershipRequest}, {@code MembershipRefused} and {@code SupportedVersions}.
 *   <li>{@code Canvass}, {@code CanvassAnswer} and {@code TakeOver} are {@code PreVoteRequest},
 *       {@code PreVoteResponse} and {@code TimeoutNow}. {@code AskIndex}, {@code Index} and {@code
 *       AskSnapshot} are {@code ReadIndexRequest}, {@code ReadIndexResponse} and {@code
 *       SnapshotRequest}, and the component {@code ask} is {@code requestId}. {@code
 *       Refused.Reason} is {@code Refused.Cause}. {@code Decrees}, {@code Fetch}, {@code Forward},
 *       {@code SnapshotPart} and {@code Refused} are top-level types.
 * </ul>
 *
 * <p>{@code paxos migrate} does not convert a log of your own. Read the old state with your old
 * program, and propose commands that rebuild it in a new cluster.
 */
@NullMarked
package io.github.multipaxos.spi;

import org.jspecify.annotations.NullMarked;
