/**
 * Child processes and their directories, for the project's tests, demos and benchmarks. Not API.
 */
@NullMarked
package io.github.multipaxos.testkit.process;

import org.jspecify.annotations.NullMarked;
