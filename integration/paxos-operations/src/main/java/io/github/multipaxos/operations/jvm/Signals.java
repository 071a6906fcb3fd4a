package io.github.multipaxos.operations.jvm;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Consumer;

/** Takes signals away from the JVM, which ends at most of them and crashes at SIGUSR2. */
public final class Signals {

  private static final List<String> NAMES =
      List.of("HUP", "INT", "TERM", "USR1", "USR2", "ALRM", "WINCH", "TSTP", "CONT");

  private static volatile boolean isTaken;

  private Signals() {}

  /**
   * Calls a handler with the name of each signal, such as {@code HUP}, on any thread. A signal that
   * this process was told to ignore, as by nohup, stays ignored, also for its children.
   */
  public static void take(Consumer<String> handler) {
    isTaken = true;
    for (String name : NAMES) {
      try {
        take(name, () -> handler.accept(name));
      } catch (ReflectiveOperationException e) {
        // This system has no such signal, or this JVM keeps it; its shutdown hooks still run.
      }
    }
    ThreadDumps.watch(() -> handler.accept("QUIT"));
  }

  /** By reflection, because the compiler's warning about this class cannot be suppressed. */
  private static void take(String name, Runnable action) throws ReflectiveOperationException {
    Class<?> signalType = Class.forName("sun.misc.Signal");
    Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
    Method handle = signalType.getMethod("handle", signalType, handlerType);
    Object signal = signalType.getConstructor(String.class).newInstance(name);
    MethodHandle run =
        MethodHandles.publicLookup()
            .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
            .bindTo(action);
    Object handler =
        MethodHandleProxies.asInterfaceInstance(
            handlerType, MethodHandles.dropArguments(run, 0, signalType));
    Object ignore = handlerType.getField("SIG_IGN").get(null);
    if (ignore.equals(handle.invoke(null, signal, handler))) {
      handle.invoke(null, signal, ignore);
    }
  }

  /**
   * Closes the standard output, to which the JVM prints its threads at SIGQUIT. Does nothing before
   * {@link #take}.
   */
  public static void discardThreadDumps() {
    if (isTaken) {
      try {
        new FileOutputStream(FileDescriptor.out).close();
      } catch (IOException e) {
        // it stays open
      }
    }
  }
}
