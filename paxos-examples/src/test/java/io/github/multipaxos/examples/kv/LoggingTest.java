package io.github.multipaxos.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.joran.spi.JoranException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How the server logs: threads that serve clients must not wait for the reader of the log. */
class LoggingTest {

  @Test
  void neverWaitsForTheReaderOfStderr() throws JoranException {
    LoggerContext context = new LoggerContext();
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(KvServer.class.getResource("/logback.xml"));

    List<Appender<ILoggingEvent>> appenders = new ArrayList<>();
    for (Logger logger : context.getLoggerList()) {
      logger.iteratorForAppenders().forEachRemaining(appenders::add);
    }
    context.stop();

    assertThat(appenders)
        .singleElement()
        .isInstanceOfSatisfying(AsyncAppender.class, it -> assertThat(it.isNeverBlock()).isTrue());
  }
}
