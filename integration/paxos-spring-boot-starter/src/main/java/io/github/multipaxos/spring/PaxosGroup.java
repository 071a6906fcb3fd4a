package io.github.multipaxos.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.beans.factory.annotation.Qualifier;

/**
 * Names the group of a state machine. Without it, the name is that of the machine's service, or
 * {@code default} for a plain state machine. The group's data is stored under the name, so it must
 * never change.
 *
 * <p>On a {@code Service}, {@code Codec}, {@code SessionLimits}, {@code Authorizer} or {@link
 * NodeCustomizer}, it says to which group the bean belongs. At an injection point, it selects the
 * replica, client, endpoint or node of the state machine that has the same annotation.
 *
 * <p>A remote client puts this annotation on its state machine or service to choose among several
 * groups of that service. If it chooses the main group, it also needs the members' {@code
 * paxos.main}.
 */
@Documented
@Qualifier
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.FIELD, ElementType.PARAMETER})
public @interface PaxosGroup {

  /** Returns the name: letters, digits, dots, dashes and underscores. */
  String value();
}
