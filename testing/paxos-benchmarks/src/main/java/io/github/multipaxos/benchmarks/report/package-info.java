/** The results of measurements and their output as a table, CSV and a chart. Pure functions. */
@NullMarked
package io.github.multipaxos.benchmarks.report;

import org.jspecify.annotations.NullMarked;
