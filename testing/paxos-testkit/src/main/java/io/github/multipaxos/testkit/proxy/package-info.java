/** Stands between two parties, to observe them or to inject faults. Not API. */
@NullMarked
package io.github.multipaxos.testkit.proxy;

import org.jspecify.annotations.NullMarked;
