package io.github.multipaxos.benchmarks.service;

/**
 * One figure of the report.
 *
 * @param side the name of the {@link Side}
 * @param isEmbedded whether the caller is in the process of the leader
 * @param window the number of outstanding requests, each of which has a connection in PostgreSQL
 */
record Cell(Operation operation, String side, boolean isEmbedded, int window) {

  String caller() {
    return side + (isEmbedded ? ", embedded" : ", remote");
  }

  Cell on(String otherSide) {
    return new Cell(operation, otherSide, isEmbedded, window);
  }
}
