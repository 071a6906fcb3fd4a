/**
 * Sorted maps, sorted sets and sets of ranges that behave alike on the JVM and in browsers.
 *
 * <p>The protocol also runs in browsers, compiled by TeaVM. The class library of TeaVM lacks the
 * unmodifiable sorted collections of {@link java.util.Collections}, and its {@link
 * java.util.TreeMap} removes too many entries when a submap is cleared.
 */
@NullMarked
package io.github.multipaxos.collection;

import org.jspecify.annotations.NullMarked;
