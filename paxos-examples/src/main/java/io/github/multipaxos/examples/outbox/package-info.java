/** A job queue whose finished jobs reach PostgreSQL through an outbox; see docs/use/outbox.md. */
@NullMarked
package io.github.multipaxos.examples.outbox;

import org.jspecify.annotations.NullMarked;
