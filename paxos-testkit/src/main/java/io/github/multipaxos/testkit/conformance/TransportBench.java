package io.github.multipaxos.testkit.conformance;

/**
 * Another name for {@link TransportFixture}.
 *
 * @deprecated Use {@link TransportFixture}.
 */
@Deprecated
public interface TransportBench extends TransportFixture {}
