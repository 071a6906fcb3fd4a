/** Two-phase commit over XA resources that survives its coordinator. */
module io.github.multipaxos.commit {
  requires transitive io.github.multipaxos.coordination;
  requires transitive java.sql;
  requires transitive java.transaction.xa;
  requires org.slf4j;
  requires static jakarta.messaging;
  requires static jakarta.transaction;
  requires static java.rmi; // an exception of jakarta.transaction extends one of its
  requires static org.jspecify;

  exports io.github.multipaxos.commit;
  exports io.github.multipaxos.commit.participant;

  // Replicas compare the replies of a participant by reflection.
  opens io.github.multipaxos.commit.participant to
      io.github.multipaxos.core;
}
