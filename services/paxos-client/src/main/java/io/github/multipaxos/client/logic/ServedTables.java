package io.github.multipaxos.client.logic;

import java.util.Optional;

/** A state machine that may have tables, as its endpoint sees it. */
public interface ServedTables<C> {

  /** Returns what tries commands while the tables are full; empty without tables. */
  Optional<Trials.Subject<C>> trials();

  /** Returns what runs typed queries beside the commands; empty without tables. */
  Optional<PooledQuery.Source> queries();
}
