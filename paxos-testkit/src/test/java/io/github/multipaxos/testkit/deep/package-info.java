/**
 * Lets a part of {@code .ci/deep} go on where it stopped. A part consists of <em>pieces</em>: test
 * classes, models and mutants.
 *
 * <p>The script compiles this package by itself, and adds it to the class path of the tests of
 * every module. Apart from its own tests, the package may therefore use only the JDK and JUnit.
 */
package io.github.multipaxos.testkit.deep;
