package io.github.multipaxos.spring.boot;

import io.github.multipaxos.logging.AsyncLogger;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.ExitCodeGenerator;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Gives a process that ends after a failure of its member an exit code other than 0, without which
 * systemd and Docker do not restart it.
 *
 * <p>This bean is no {@code ExitCodeGenerator}. Spring Boot asks those only if the application
 * calls {@code SpringApplication.exit}, and such a bean would displace that of Spring Batch.
 */
final class FailureExit implements ApplicationListener<ApplicationReadyEvent> {

  /** The servers have the same exit code for a failure. */
  private static final int FAILED = 3;

  private final Connection connection;
  private final ConfigurableApplicationContext context;
  private final AtomicBoolean isExiting = new AtomicBoolean();

  FailureExit(Connection connection, ConfigurableApplicationContext context) {
    this.connection = connection;
    this.context = context;
  }

  /**
   * Spring Boot sends this event when the runners have returned, as one that awaits the member's
   * stop does after a failure. Unless something keeps the process alive, it would now end with 0.
   */
  @Override
  public void onApplicationEvent(ApplicationReadyEvent event) {
    SpringApplication application = event.getSpringApplication();
    if (event.getApplicationContext().equals(context)
        && application.getWebApplicationType() == WebApplicationType.NONE
        && !application.isKeepAlive()) {
      connection.failure().filter(it -> ownsProcess()).ifPresent(this::exit);
    }
  }

  /**
   * Returns whether the {@code main} method that runs on the calling thread is the application's,
   * which means that it is in the jar or directory of a bean. The process of a test runner or a
   * servlet container must outlive the application.
   */
  boolean ownsProcess() {
    Optional<StackWalker.StackFrame> main =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames -> frames.filter(it -> it.getMethodName().equals("main")).findFirst());
    if (main.isEmpty()) {
      return false;
    }
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    return Stream.of(beans.getBeanDefinitionNames())
        .map(name -> beans.getType(name, false))
        .filter(Objects::nonNull)
        .map(Class::getProtectionDomain)
        .anyMatch(main.get().getDeclaringClass().getProtectionDomain()::equals);
  }

  /**
   * Closes the application and ends the process, unless another thread already does. The calling
   * thread must not be a daemon, or the JVM would end with 0 as soon as the web server has stopped.
   */
  void exit(String reason) {
    if (isExiting.getAndSet(true)) {
      return;
    }
    int code = 0;
    try {
      AsyncLogger.of(FailureExit.class)
          .error("ends the application, so that it is started again: {}", reason);
      if (context.isActive()) {
        code = SpringApplication.exit(context, this::exitCode);
      }
      AsyncLogger.flush(Duration.ofSeconds(2));
    } finally {
      System.exit(code == 0 ? FAILED : code);
    }
  }

  /** Spring Boot asks this before the beans that have no order, so it has to ask them itself. */
  private int exitCode() {
    return context
        .getBeanProvider(ExitCodeGenerator.class)
        .orderedStream()
        .mapToInt(ExitCodeGenerator::getExitCode)
        .filter(it -> it != 0)
        .findFirst()
        .orElse(FAILED);
  }
}
