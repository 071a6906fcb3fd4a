/**
 * Reads, writes and checks histories in files. A file has one event per line, in JSON. {@code
 * docs/contribute/histories.md} describes the format and the models.
 */
@NullMarked
package io.github.multipaxos.testkit.check.history;

import org.jspecify.annotations.NullMarked;
