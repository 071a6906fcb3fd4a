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
 * <p>On a sealed interface or an enum, it lists the records or constants that were removed on
 * purpose. The members then reject commands that have them. They cannot be read any more, so remove
 * them only when no log, snapshot or backup contains them.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface RemovedComponents {

  /** The names. No component, record or constant can have one of them again. */
  String[] value();
}
