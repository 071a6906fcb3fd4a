/** Fetches the decrees or the snapshot that this node lacks, and answers the peers that fetch. */
@NullMarked
package io.github.multipaxos.protocol.catchup;

import org.jspecify.annotations.NullMarked;
