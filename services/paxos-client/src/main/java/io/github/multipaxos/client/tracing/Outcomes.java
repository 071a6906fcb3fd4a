package io.github.multipaxos.client.tracing;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.RefusedException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Names the outcomes and the codes of requests with a bounded number of words. Thread-safe. */
final class Outcomes {

  /** An application may put an id into a code, and each code becomes a time series. */
  private static final int MAX_REFUSALS = 100;

  private final Set<String> refusals = new HashSet<>(); // guarded by this

  static String outcomeOf(@Nullable Throwable failure) {
    return switch (failure) {
      case RefusedException _ -> "refused";
      case RejectedException _ -> "rejected";
      case OutcomeUnknownException _ -> "unknown";
      case null -> "success";
      default -> failure instanceof CancellationException ? "cancelled" : "failed";
    };
  }

  String codeOf(@Nullable Throwable failure) {
    if (failure instanceof RefusedException refusal) {
      return bounded(refusal.code());
    }
    return failure instanceof PaxosException coded ? coded.code() : "none";
  }

  private synchronized String bounded(String code) {
    if (refusals.size() < MAX_REFUSALS) {
      refusals.add(code);
    }
    return refusals.contains(code) ? code : "other";
  }
}
