package io.github.multipaxos.testkit.simulation.mutants;

import io.github.multipaxos.files.FileTrees;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs tests of hosts by name, because their modules are built after this one. They are in virtual
 * time and their process ends after them, so they need nothing of JUnit but a directory and their
 * setup.
 */
final class HostTests {

  /** The profile of the mutants that name such a test, as {@code Class#method}. */
  static final String PROFILE = "host";

  private HostTests() {}

  /** Returns the first failure among tests whose names have commas between. */
  static Optional<String> run(String names) {
    for (String name : names.split(",", -1)) {
      FutureTask<Optional<String>> test = new FutureTask<>(() -> failureOf(name));
      Thread thread = new Thread(test, name);
      thread.setDaemon(true);
      thread.start();
      try {
        Optional<String> failure = test.get(10, TimeUnit.MINUTES);
        if (failure.isPresent()) {
          return failure;
        }
      } catch (ExecutionException | InterruptedException | TimeoutException e) {
        throw new IllegalStateException(name + " has neither passed nor failed", e);
      }
    }
    return Optional.empty();
  }

  private static Optional<String> failureOf(String name)
      throws IOException, ReflectiveOperationException {
    String[] parts = name.split("#", 2);
    Class<?> type = Class.forName("io.github.multipaxos.host." + parts[0]);
    Constructor<?> constructor = type.getDeclaredConstructor();
    Method method = type.getDeclaredMethod(parts[1]);
    constructor.setAccessible(true);
    method.setAccessible(true);
    Object test = constructor.newInstance();
    Path directory = Files.createTempDirectory("mutant");
    try {
      for (Field field : type.getDeclaredFields()) {
        if (field.isAnnotationPresent(TempDir.class)) {
          field.setAccessible(true);
          field.set(test, directory);
        }
      }
      for (Method setup : type.getDeclaredMethods()) {
        if (setup.isAnnotationPresent(BeforeEach.class)) {
          setup.setAccessible(true);
          setup.invoke(test);
        }
      }
      method.invoke(test);
      return Optional.empty();
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof LinkageError) { // the class path is wrong, not the product
        throw e;
      }
      return Optional.of("test: " + e.getCause().getMessage());
    } finally {
      FileTrees.delete(directory);
    }
  }
}
