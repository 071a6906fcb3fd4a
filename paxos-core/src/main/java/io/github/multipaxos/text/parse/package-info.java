/** Reads text files, and the values of settings and options. */
@NullMarked
package io.github.multipaxos.text.parse;

import org.jspecify.annotations.NullMarked;
