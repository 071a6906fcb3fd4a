package io.github.multipaxos.client.timing;

import java.util.Locale;

/** How a request has ended. Only a query of the pool can have the last three outcomes. */
public enum RequestOutcome {
  SUCCESS,
  /** The application has thrown a refusal, which has a code. */
  REFUSED,
  /** The application has thrown anything else. */
  FAILED,
  TIMEOUT,
  /** The caller has gone. */
  ABANDONED,
  /** The member has rejected the query with a code, for example because it is overloaded. */
  REJECTED;

  /** Returns the word for metrics and log lines. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
