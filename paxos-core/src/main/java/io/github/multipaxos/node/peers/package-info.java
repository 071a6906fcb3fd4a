/** The links of a host to other hosts, and the routes around broken links. */
@NullMarked
package io.github.multipaxos.node.peers;

import org.jspecify.annotations.NullMarked;
