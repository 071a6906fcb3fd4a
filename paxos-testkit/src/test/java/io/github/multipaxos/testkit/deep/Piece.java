package io.github.multipaxos.testkit.deep;

/**
 * The smallest check whose result is noted.
 *
 * @param module the directory of its module, relative to the checkout
 * @param className the test class, or the class that runs the mutants
 * @param item the model or the mutant, or empty for the whole class
 * @param variant the JDK, and whatever else differs between the runs of one class
 */
record Piece(String module, String className, String item, String variant) {

  static Piece parse(String text) {
    String[] fields = text.split("\t", -1);
    return new Piece(fields[0], fields[1], fields[2], fields[3]);
  }

  String text() {
    return String.join("\t", module, className, item.replaceAll("\\s", " "), variant);
  }

  String simpleName() {
    return className.replaceAll(".*\\.|\\$.*", "");
  }
}
