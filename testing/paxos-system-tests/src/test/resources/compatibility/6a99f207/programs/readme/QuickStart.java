import java.io.*;
import java.util.List;
import java.util.concurrent.*;

/** Runs both programs of the README, with threads in place of the three terminals. */
class QuickStart {
  interface Program { void main(String[] args) throws Exception; }

  public static void main(String[] args) throws Exception {
    var printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true));
    var terminals = new ExecutorCompletionService<Object>(Executors.newCachedThreadPool());
    for (Program program : List.<Program>of(Counter::main, Bank::main)) {
      for (String id : List.of("1", "2", "3")) {
        terminals.submit(() -> { program.main(new String[] {id}); return id; });
      }
    }
    while (!printed.toString().contains("added 5, now 15") || !printed.toString().contains("ann has 15")) {
      Future<Object> ended = terminals.poll(20, TimeUnit.MILLISECONDS);
      if (ended != null) throw new IllegalStateException("the node " + ended.get() + " has ended");
    }
  }
}
