package io.github.multipaxos.benchmarks.bank;

import java.sql.Connection;
import java.sql.SQLException;

/** Runs transactions over several databases. Thread-safe. */
interface Coordinator {

  /** The connections of one transaction. */
  interface Connections {
    Connection to(String database) throws SQLException;
  }

  /** The statements of one transaction. */
  interface Work {
    void run(Connections connections) throws SQLException;
  }

  /** Runs the work and commits it. */
  void transact(Work work) throws Exception;
}
