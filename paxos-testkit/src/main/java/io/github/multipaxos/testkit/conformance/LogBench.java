package io.github.multipaxos.testkit.conformance;

/**
 * Another name for {@link LogFixture}.
 *
 * @deprecated Use {@link LogFixture}.
 */
@Deprecated
public interface LogBench extends LogFixture {}
