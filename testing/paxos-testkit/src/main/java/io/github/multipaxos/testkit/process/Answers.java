package io.github.multipaxos.testkit.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** The program of a {@link ReplicaProcess}: it answers each line of stdin with one on stdout. */
@FunctionalInterface
public interface Answers extends Closeable {

  /** Returns the reply to a request. An exception makes the parent's call fail. */
  Line answer(Line request) throws Exception;

  /** Called if the parent asks the process to stop. */
  @Override
  default void close() throws IOException {}

  /** Runs a program that deletes the directory of its {@link Site} if the parent is killed. */
  static void serve(Path site, Callable<? extends Answers> start) {
    serve(() -> TemporaryDirectory.remove(site), start);
  }

  /**
   * Starts a program and serves its parent. Never returns: the process ends when the parent asks it
   * to, or has gone.
   *
   * @param leftovers closed if the parent has gone, and cannot clean up
   */
  static void serve(Closeable leftovers, Callable<? extends Answers> start) {
    PrintStream replies = System.out;
    System.setOut(System.err); // stdout is reserved for replies
    Runtime.getRuntime().addShutdownHook(new Thread(Answers::killChildren));
    try {
      Answers program = start.call();
      replies.println(Line.of("ready"));
      BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = requests.readLine(); line != null; line = requests.readLine()) {
        if (line.equals("stop")) {
          program.close();
          System.exit(0);
        }
        replies.println(reply(program, line));
      }
      killChildren();
      leftovers.close();
    } catch (Exception | Error e) {
      System.err.println(e);
    } finally {
      killChildren();
      Runtime.getRuntime().halt(1); // the program may have threads that are no daemons
    }
  }

  private static Line reply(Answers program, String request) {
    try {
      return program.answer(Line.parse(request));
    } catch (Exception e) {
      return Line.of("error").with("message", e);
    }
  }

  private static void killChildren() {
    for (ProcessHandle child : ProcessHandle.current().children().toList()) {
      child.destroyForcibly();
      child.onExit().join();
    }
  }
}
