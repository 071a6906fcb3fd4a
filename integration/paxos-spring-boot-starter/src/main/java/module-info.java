/** A starter for Spring Boot 3 and 4, and locks for ShedLock and Spring Integration. */
module io.github.multipaxos.spring {
  requires transitive io.github.multipaxos.coordination;
  requires transitive io.github.multipaxos.replica;
  requires io.github.multipaxos.commit;
  requires io.github.multipaxos.host;
  requires io.github.multipaxos.log;
  requires io.github.multipaxos.operations;
  requires io.github.multipaxos.transport.netty;
  requires org.slf4j;
  requires static jakarta.messaging;
  requires static jakarta.persistence;
  requires static jakarta.transaction;
  requires static micrometer.core;
  requires static micrometer.observation;
  requires static net.javacrumbs.shedlock.core;
  requires static org.jspecify;
  requires static spring.beans;
  requires static spring.boot;
  requires static spring.boot.actuator; // health in Boot 3
  requires static spring.boot.autoconfigure;
  requires static spring.boot.health; // health in Boot 4
  requires static spring.context;
  requires static spring.core;
  requires static spring.integration.core;
  requires static spring.jdbc;
  requires static spring.orm;
  requires static spring.tx;
  requires static spring.web;

  exports io.github.multipaxos.spring;
  exports io.github.multipaxos.spring.integration;
  exports io.github.multipaxos.spring.shedlock;

  opens io.github.multipaxos.spring;
  opens io.github.multipaxos.spring.boot;
}
