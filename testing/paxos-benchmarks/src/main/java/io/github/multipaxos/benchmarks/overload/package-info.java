/**
 * The command {@code overload}. {@code OverloadCommand} starts an {@code OverloadProcess} for each
 * {@code Row} and load, in which an {@code OpenLoop} calls a {@code Target} and fills a {@code
 * Timeline}.
 */
@NullMarked
package io.github.multipaxos.benchmarks.overload;

import org.jspecify.annotations.NullMarked;
