/**
 * What a host knows about other hosts: their identities, the admission of its own directory, and
 * the routes around broken links.
 */
@NullMarked
package io.github.multipaxos.node.peers;

import org.jspecify.annotations.NullMarked;
