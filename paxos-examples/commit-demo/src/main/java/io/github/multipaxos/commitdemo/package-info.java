/** The program of {@code mvn -Pcommit-demo}. */
@NullMarked
package io.github.multipaxos.commitdemo;

import org.jspecify.annotations.NullMarked;
