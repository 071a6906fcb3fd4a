package io.github.multipaxos.testkit.conformance;

/**
 * Another name for {@link TransportFlowControlConformance}.
 *
 * @deprecated Use {@link TransportFlowControlConformance}.
 */
@Deprecated
public interface TransportFlowConformance extends TransportFlowControlConformance {}
