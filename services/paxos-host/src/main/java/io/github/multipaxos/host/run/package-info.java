/** The implementation of {@code PaxosHost}, with its start and its end. */
@NullMarked
package io.github.multipaxos.host.run;

import org.jspecify.annotations.NullMarked;
