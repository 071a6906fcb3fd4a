package io.github.multipaxos.system.compatibility;

import io.github.multipaxos.transport.netty.Loopback;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Runs the classes that its arguments name, and ends the process, because the programs of the pages
 * serve until they are stopped. A method {@code main} gets an empty directory and three members. A
 * test gets an empty directory or a seed, if it has a parameter.
 */
final class FrozenRunner {

  private FrozenRunner() {}

  @SuppressWarnings("CatchAndPrintStackTrace") // the test shows the output
  public static void main(String[] classes) {
    try {
      for (String name : classes) {
        run(Class.forName(name));
      }
    } catch (Throwable e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  private static void run(Class<?> type) throws Exception {
    Constructor<?> constructor = type.getDeclaredConstructor();
    constructor.setAccessible(true);
    int runs = 0;
    for (Method method : type.getDeclaredMethods()) {
      Object[] arguments;
      if (method.getName().equals("main")) {
        String members = Loopback.members(3).toString();
        arguments = new Object[] {new String[] {directory().toString(), members}};
      } else if (method.isAnnotationPresent(ParameterizedTest.class)) {
        arguments = new Object[] {1L};
      } else if (method.isAnnotationPresent(Test.class)) {
        arguments = method.getParameterCount() == 0 ? new Object[0] : new Object[] {directory()};
      } else {
        continue;
      }
      System.err.println("runs " + method);
      method.setAccessible(true);
      method.invoke(constructor.newInstance(), arguments);
      runs++;
    }
    if (runs == 0) {
      throw new IllegalArgumentException(type + " has nothing to run");
    }
  }

  private static Path directory() throws Exception {
    return Files.createTempDirectory(Path.of("").toAbsolutePath(), "data");
  }
}
