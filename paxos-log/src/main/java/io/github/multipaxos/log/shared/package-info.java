/**
 * Runs the logs of many groups on shared threads and buffers. Not API: only the host, the starter
 * and the test kit use it.
 */
@NullMarked
package io.github.multipaxos.log.shared;

import org.jspecify.annotations.NullMarked;
