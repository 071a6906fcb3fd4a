package io.github.multipaxos.client.member;

/**
 * Decides what a remote client or a caller over HTTP may do. The methods run on the threads that
 * serve all clients, so they must be quick and thread-safe. An exception denies the request.
 *
 * <p>The requests of a member's own client are not checked.
 *
 * <p>The principal is the user of a password, the subject of a certificate as in {@code
 * CN=billing,O=Example}, or {@code anonymous} if the server asks for neither. A certificate without
 * a subject is {@code SAN=} and its alternative names.
 *
 * <p>Any client that can connect may open a session, because the authorizer does not check that
 * step. Only the principal that opened a session can use it. To give each client a password and a
 * name of its own, call {@code password(user, secret)} on the {@link ClientServer.Builder} once for
 * each client. Each client then puts its name into its setting {@code client.user}.
 *
 * @param <C> the type of commands and queries
 */
public interface Authorizer<C> {

  /** Returns whether a principal may have a command applied. */
  boolean mayExec(String principal, C command);

  /** Returns whether a principal may run a query. */
  boolean mayQuery(String principal, C query);

  /** Returns whether a principal may see all events whose keys begin with a prefix. */
  boolean mayWatch(String principal, String prefix);

  /** Returns the default, which allows every authenticated client everything. */
  static <C> Authorizer<C> allowingAll() {
    return new Authorizer<>() {
      @Override
      public boolean mayExec(String principal, C command) {
        return true;
      }

      @Override
      public boolean mayQuery(String principal, C query) {
        return true;
      }

      @Override
      public boolean mayWatch(String principal, String prefix) {
        return true;
      }
    };
  }
}
