/**
 * The command {@code failover}: the pause of writes when a leader is lost. For each sample {@code
 * FailoverCommand} starts a {@code Trio}, whose processes run {@code WritingMember}.
 */
@NullMarked
package io.github.multipaxos.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
