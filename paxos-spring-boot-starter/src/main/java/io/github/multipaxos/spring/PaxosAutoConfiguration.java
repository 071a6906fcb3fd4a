package io.github.multipaxos.spring;

import io.github.multipaxos.spring.boot.PaxosBeans;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Starts a member or a remote client if there are properties {@code paxos.*}. Spring Boot finds
 * this class; name it only to exclude it, or to order another auto-configuration after it.
 * docs/use/spring.md lists the properties and the beans.
 */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class)
@Import(PaxosBeans.class)
public final class PaxosAutoConfiguration {

  PaxosAutoConfiguration() {}
}
