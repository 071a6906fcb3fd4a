package kotlin;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands in for Kotlin's annotation, so that the tests need none of Kotlin's libraries. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Metadata {

  /** The description of the class. */
  String[] d1();
}
