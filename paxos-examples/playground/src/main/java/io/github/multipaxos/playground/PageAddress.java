package io.github.multipaxos.playground;

import java.nio.file.Path;

/** Says where the page is. The build runs this class last; the page does not contain it. */
public final class PageAddress {

  private PageAddress() {}

  /** Takes the folder of the page. */
  public static void main(String[] arguments) {
    System.out.printf("%n%s%n%n", announcement(Path.of(arguments[0])));
  }

  static String announcement(Path folder) {
    return "The playground is ready. Open " + folder.resolve("index.html").toUri();
  }
}
