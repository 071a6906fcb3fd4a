/**
 * Guards of everything that is stored or sent: this release reads the samples that earlier ones
 * wrote, and writes the same bytes under the same number. See {@code docs/internals/formats.md}.
 */
@NullMarked
package io.github.multipaxos.system.formats;

import org.jspecify.annotations.NullMarked;
