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
@AutoConfiguration(
    before = ApplicationAvailabilityAutoConfiguration.class,
    // In Boot 3 and 4. They must see the transaction manager and the beans that enlist.
    beforeName = {
      "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
      "org.springframework.boot.autoconfigure.jms.JmsAutoConfiguration",
      "org.springframework.boot.autoconfigure.transaction.jta.JtaAutoConfiguration",
      "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
      "org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration",
      "org.springframework.boot.transaction.jta.autoconfigure.JtaAutoConfiguration"
    })
@Import(PaxosBeans.class)
public final class PaxosAutoConfiguration {

  PaxosAutoConfiguration() {}
}
