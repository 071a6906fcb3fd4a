package io.github.multipaxos.testkit.conformance;

/**
 * Checks an implementation of {@link io.github.multipaxos.spi.Transport} against the interface.
 * Implement it in a test class:
 *
 * <pre>{@code
 * class MyTransportConformanceTest implements TransportConformance {
 *   @Override
 *   public Members newMembers(int count) throws IOException {
 *     return ...; // 1=127.0.0.1:port,2=127.0.0.1:port and so on
 *   }
 *
 *   @Override
 *   public Transport newTransport() {
 *     return new MyTransport();
 *   }
 * }
 * }</pre>
 *
 * <p>The interface permits that messages are lost, duplicated, reordered and delayed, so the checks
 * send a message repeatedly until it has arrived. Two checks require an order: messages that one
 * thread sends over an idle connection must arrive in order. This is the only visible effect of the
 * order in which messages are sent. If the network of a transport reorders messages even then,
 * override {@code deliversMessagesOfOneThreadInOrder} and {@code
 * deliversMessagesOfEachThreadInOrder}.
 *
 * <p>The suite does not check what is not visible from outside:
 *
 * <ul>
 *   <li>that messages of one step share one write;
 *   <li>that threads end, if other tests of the same JVM start threads at the same time;
 *   <li>how the transport handles malformed input, which depends on its format.
 * </ul>
 */
public interface TransportConformance
    extends TransportDeliveryConformance,
        TransportConnectionConformance,
        TransportIdentityConformance,
        TransportFlowControlConformance,
        TransportClosingConformance {}
