package io.github.multipaxos.spring.boot;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.logging.AsyncLogger;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Ends the application when its host has failed. The host of a fleet does that on purpose, to set
 * an outdated directory aside at its next start, and must not depend on a liveness probe for it.
 */
final class FleetRestart implements ApplicationListener<ContextRefreshedEvent> {

  private final BeanFactory beans;

  FleetRestart(BeanFactory beans) {
    this.beans = beans;
  }

  @Override
  public void onApplicationEvent(ContextRefreshedEvent event) {
    // The events of child contexts arrive here too.
    if (event.getApplicationContext() instanceof ConfigurableApplicationContext context
        && context.getBeanFactory().equals(beans)) {
      PaxosHost host = beans.getBean(HostBeans.HOST, PaxosHost.class);
      Thread thread = new Thread(() -> closeAfter(host, context), "paxos-fleet-restart");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private static void closeAfter(PaxosHost host, ConfigurableApplicationContext context) {
    try {
      if (host.awaitStop().isPresent() && host.failure().isPresent()) {
        AsyncLogger.of(FleetRestart.class)
            .error("ends the application, so that it is started again: {}", host.failure().get());
        context.close();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
