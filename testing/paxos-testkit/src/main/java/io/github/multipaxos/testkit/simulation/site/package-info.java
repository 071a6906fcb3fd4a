/** The machines and the network that the searches of identities and of minorities share. */
@NullMarked
package io.github.multipaxos.testkit.simulation.site;

import org.jspecify.annotations.NullMarked;
