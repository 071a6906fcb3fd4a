package io.github.multipaxos.testkit.simulation.mutants;

import io.github.multipaxos.files.FileTrees;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.EnumSource;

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
    Method method =
        Stream.of(type.getDeclaredMethods())
            .filter(it -> it.getName().equals(parts[1]))
            .findAny()
            .orElseThrow(() -> new NoSuchMethodException(name));
    for (Object[] arguments : casesOf(method)) {
      Optional<String> failure = failureOf(type, method, arguments);
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.empty();
  }

  /** A test has no parameter, or one whose {@code EnumSource} includes all or some constants. */
  private static List<Object[]> casesOf(Method test) {
    if (test.getParameterCount() == 0) {
      return List.<Object[]>of(new Object[0]);
    }
    List<String> names = List.of(test.getAnnotation(EnumSource.class).names());
    return Stream.of(test.getParameterTypes()[0].getEnumConstants())
        .filter(it -> names.isEmpty() || names.contains(((Enum<?>) it).name()))
        .map(it -> new Object[] {it})
        .toList();
  }

  private static Optional<String> failureOf(Class<?> type, Method method, Object[] arguments)
      throws IOException, ReflectiveOperationException {
    Constructor<?> constructor = type.getDeclaredConstructor();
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
      method.invoke(test, arguments);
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
