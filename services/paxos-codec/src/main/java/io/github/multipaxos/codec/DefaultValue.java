package io.github.multipaxos.codec;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The value of a record component in commands that were stored before the component was added:
 * {@code record Submit(String job, @DefaultValue("5") int priority)}.
 *
 * <p>For numbers, {@code boolean}, {@code char}, {@code String}, {@code UUID}, {@code URI}, enums,
 * and the types of {@code java.time} that {@link CborCodec} supports. Optionals, collections and
 * maps need no default: they are empty.
 *
 * <p>The value decides what old commands do, so it must never change. A release that changes it
 * stops. That also holds for a component of a result or an event. To give such a component another
 * default or another type, add a new component, and remove the old one when no client reads it.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD}) // Kotlin puts it on the field
public @interface DefaultValue {

  /** The value as text, in the form that the {@code toString} method of its type returns. */
  String value();
}
