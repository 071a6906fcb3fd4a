/**
 * Provides conformance suites for implementors of {@link io.github.multipaxos.spi.DurableLog} with
 * its {@link io.github.multipaxos.spi.SnapshotStore}, and of {@link
 * io.github.multipaxos.spi.Transport}. The suites check every requirement of these interfaces that
 * can be checked from outside.
 *
 * <p>The suites are interfaces with default test methods for JUnit 5. Write a test class that
 * implements {@link io.github.multipaxos.testkit.conformance.DurableLogConformance}, {@link
 * io.github.multipaxos.testkit.conformance.SnapshotStoreConformance} or {@link
 * io.github.multipaxos.testkit.conformance.TransportConformance}, and that creates the object under
 * test. It inherits all checks. Each check quotes the sentence of the interface that it covers.
 *
 * <p>The checks do not require a fast implementation. If an implementation hangs, a check fails
 * after the {@code timeout()}. Override a check that does not apply to your implementation.
 *
 * <p>JUnit is an optional dependency of this module, so the test module must declare {@code
 * org.junit.jupiter:junit-jupiter} itself.
 *
 * <p>For a log, start with {@link io.github.multipaxos.testkit.conformance.LogStorage}: the suite
 * needs to know what a crash leaves behind.
 *
 * <p>The rules that this package cites are in {@code docs/internals/protocol.md#durability}, {@code
 * docs/internals/identity.md} and {@code docs/internals/releases.md}.
 */
@NullMarked
package io.github.multipaxos.testkit.conformance;

import org.jspecify.annotations.NullMarked;
