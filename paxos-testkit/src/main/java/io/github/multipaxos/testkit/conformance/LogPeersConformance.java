package io.github.multipaxos.testkit.conformance;

/**
 * Another name for {@link PeerMemoryConformance}.
 *
 * @deprecated Use {@link PeerMemoryConformance}.
 */
@Deprecated
public interface LogPeersConformance extends PeerMemoryConformance {}
