/** Several state machines and the lock service in one process, on a {@code PaxosHost}. */
@NullMarked
package io.github.multipaxos.examples.groups;

import org.jspecify.annotations.NullMarked;
