package io.github.multipaxos.testkit.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Copies what each {@link Child} of a failed test has printed to the reports, and adds the place to
 * the failure. JUnit finds this extension as a service. It does nothing unless the configuration
 * parameter {@code multipaxos.reports} names the directory of the reports.
 */
public final class KeepLogsOfFailures
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

  static final String REPORTS = "multipaxos.reports";

  @Override
  public void beforeAll(ExtensionContext context) {
    begin(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    begin(context);
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    end(context);
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    end(context);
  }

  private static void begin(ExtensionContext context) {
    if (context.getConfigurationParameter(REPORTS).isPresent()) {
      // A parameterized test has a level between itself and its class.
      Optional<ExtensionContext> parent = context.getParent();
      while (parent.flatMap(ExtensionContext::getTestMethod).isPresent()) {
        parent = parent.flatMap(ExtensionContext::getParent);
      }
      KeptLogs.begin(context.getUniqueId(), parent.map(ExtensionContext::getUniqueId).orElse(""));
    }
  }

  private static void end(ExtensionContext context) throws IOException {
    Optional<Path> reports = context.getConfigurationParameter(REPORTS).map(Path::of);
    Optional<Throwable> failure =
        context.getExecutionException().filter(it -> !(it instanceof TestAbortedException));
    try {
      if (reports.isPresent() && failure.isPresent()) {
        String name =
            context.getRequiredTestClass().getSimpleName()
                + context.getTestMethod().map(it -> "." + it.getName()).orElse("");
        KeptLogs.copy(context.getUniqueId(), reports.get().toAbsolutePath(), name)
            .ifPresent(it -> tell(failure.get(), new Place(it)));
      }
    } finally {
      KeptLogs.end(context.getUniqueId());
    }
  }

  private static void tell(Throwable failure, Place place) {
    failure.addSuppressed(place);
    System.err.println(place.getMessage()); // Some exceptions take no suppressed ones.
  }

  /** Appears in the stack trace of the failure. */
  private static final class Place extends Exception {
    private static final long serialVersionUID = 1;

    Place(Path directory) {
      super("the logs of the processes are in " + directory, null, false, false);
    }
  }
}
