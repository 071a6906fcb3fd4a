package io.github.multipaxos.session.client;

/**
 * Another name for {@link ClusterClient}.
 *
 * @param <C> the application's command type
 * @param <R> the application's result type
 * @deprecated Use {@link ClusterClient}.
 */
@Deprecated
@FunctionalInterface
public interface Door<C, R> extends ClusterClient<C, R> {

  /** Returns whether this client can fail over to another node; see {@link #hasOtherNodes}. */
  default boolean leadsElsewhere() {
    return true;
  }

  @Override
  default boolean hasOtherNodes() {
    return leadsElsewhere();
  }
}
