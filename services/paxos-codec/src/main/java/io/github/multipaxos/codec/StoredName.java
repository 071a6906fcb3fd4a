package io.github.multipaxos.codec;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The name that {@link CborCodec} stores for a record, an enum, a record component or an enum
 * constant, instead of its name in Java.
 *
 * <p>Use it when you rename something of which there are commands in the log: {@code record
 * Submit(@StoredName("job") String task)} still reads what {@code record Submit(String job)} wrote.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface StoredName {

  /** The stored name; not empty, and unique among its siblings. It must never change. */
  String value();
}
