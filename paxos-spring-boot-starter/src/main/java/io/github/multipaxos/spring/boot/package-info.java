/**
 * The beans that the auto-configuration imports. Not exported.
 *
 * @since 0.1.0
 */
@NullMarked
package io.github.multipaxos.spring.boot;

import org.jspecify.annotations.NullMarked;
