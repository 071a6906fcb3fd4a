/** The network of in-memory clusters, of the simulator and of scenarios. Not API. */
@NullMarked
package io.github.multipaxos.testkit.network;

import org.jspecify.annotations.NullMarked;
