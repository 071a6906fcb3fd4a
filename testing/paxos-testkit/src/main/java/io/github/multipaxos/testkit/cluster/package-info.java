/** Provides the cluster on which the tests of this project's services stand. Not exported. */
@NullMarked
package io.github.multipaxos.testkit.cluster;

import org.jspecify.annotations.NullMarked;
