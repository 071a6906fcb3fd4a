package io.github.multipaxos.testkit.conformance;

/**
 * Another name for {@link TransportIdentityConformance}.
 *
 * @deprecated Use {@link TransportIdentityConformance}.
 */
@Deprecated
public interface TransportPeersConformance extends TransportIdentityConformance {}
