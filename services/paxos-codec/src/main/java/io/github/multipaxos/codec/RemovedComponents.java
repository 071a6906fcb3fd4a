package io.github.multipaxos.codec;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The stored names of components that a record had in earlier releases. With {@code
 * RemovedComponents("owner")}, a record ignores the owners in old commands.
 *
 * <p>Without it, {@link CborCodec} refuses commands with a component that the record does not have.
 * The component could be from a newer release, and a node that ignores it would apply the command
 * differently from the others.
 *
 * <p>A table of a {@code TableMachine} is a component too. A member refuses a release that lists a
 * table under {@link #value} while it has rows, and so does a restore of a backup. The same holds
 * for a set of deadlines. To give up the rows, list the table under {@link #discard}.
 *
 * <p>On a sealed interface or an enum, it lists the records or constants that were removed on
 * purpose. The members then reject commands that have them. They cannot be read any more, so remove
 * them only when no log, snapshot or backup contains them.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RemovedComponents {

  /** The names. No component, record or constant can have one of them again. */
  String[] value() default {};

  /**
   * The names of removed tables and deadlines whose rows are deleted on purpose. They need not be
   * listed under {@link #value} too. Keep a name here for as long as any snapshot, log or backup
   * has rows of that table.
   */
  String[] discard() default {};
}
