package io.github.multipaxos.seats.launcher;

import io.github.multipaxos.text.parse.Values;
import java.io.IOException;
import java.util.List;

/** The command behind {@code mvn -Pseats}. */
public final class Launcher {

  private static final String USAGE =
      """
      Usage: mvn -Pseats [-Dseats.args="OPTIONS"]

      Starts three instances of a seat reservation service on 127.0.0.1, and a page that shows the
      seats, the leader and a job. The page can kill and restart instances. Ctrl-C stops everything
      and deletes the data.

        --port PORT  the port of the page; by default a free one
        --check      book a seat, kill the leader, check what happens, and exit
        --help       print this text
      """;

  private Launcher() {}

  public static void main(String[] args) throws InterruptedException {
    int port = 0;
    boolean isCheck = false;
    try {
      for (var rest = List.of(args).iterator(); rest.hasNext(); ) {
        String option = rest.next();
        switch (option) {
          case "--help", "-h" -> {
            System.out.print(USAGE);
            return;
          }
          case "--check" -> isCheck = true;
          case "--port" -> port = (int) Values.number(rest.hasNext() ? rest.next() : "", 0, 65_535);
          default -> throw new IllegalArgumentException("unknown option " + option);
        }
      }
    } catch (IllegalArgumentException e) {
      System.err.print("seats: " + e.getMessage() + "\n\n" + USAGE);
      System.exit(2);
    }
    try {
      run(port, isCheck);
      System.exit(0);
    } catch (IOException | IllegalStateException e) {
      System.err.println("seats: " + e.getMessage());
      System.exit(1);
    }
  }

  private static void run(int port, boolean isCheck) throws IOException, InterruptedException {
    PageServer page = new PageServer(port);
    Instances instances = new Instances(page.origin());
    System.out.println("Starting three instances; their data and logs are in " + instances.root());
    for (int id = 1; id <= Instances.COUNT; id++) {
      instances.start(id);
    }
    page.start(instances);
    Visitor visitor = new Visitor(instances, page.origin());
    visitor.awaitReady();
    System.out.println("Open " + page.origin() + "/ in a browser. Ctrl-C stops everything.");
    if (isCheck) {
      visitor.check();
    } else {
      Thread.currentThread().join();
    }
  }
}
