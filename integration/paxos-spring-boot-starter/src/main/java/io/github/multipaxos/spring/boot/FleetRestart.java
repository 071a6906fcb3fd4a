package io.github.multipaxos.spring.boot;

import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.host.run.HostHandle;
import io.github.multipaxos.logging.AsyncLogger;
import java.util.function.Consumer;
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
      FailureExit exit = beans.getBean(FailureExit.class);
      Consumer<String> end = exit.ownsProcess() ? exit::exit : reason -> close(context, reason);
      Thread thread = new Thread(() -> endAfter(host, end), "paxos-fleet-restart");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private static void endAfter(PaxosHost host, Consumer<String> end) {
    try {
      HostHandle.of(host).awaitClosed(); // awaitStop() would return when only main has failed
      if (host.failure().isPresent()) {
        // Unlike this thread, the next keeps the JVM alive until the application has closed.
        Thread thread = new Thread(() -> end.accept(host.failure().get()), "paxos-fleet-exit");
        thread.setDaemon(false);
        thread.start();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void close(ConfigurableApplicationContext context, String reason) {
    AsyncLogger.of(FleetRestart.class)
        .error("ends the application, but not the process; start it again: {}", reason);
    context.close();
  }
}
