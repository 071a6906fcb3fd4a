package io.github.multipaxos.cli;

import io.github.multipaxos.cli.file.FileCommands.Failure;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits for the answer to a request that may take long.
 *
 * @param <T> the type of the content
 * @param answer the answer
 * @param advice what to do if none comes
 */
record PendingAnswer<T>(CompletableFuture<HttpResponse<T>> answer, String advice) {

  private static final long SECONDS_BETWEEN_LOOKS = 2;

  /** Returns the answer. Calls {@code waiting} every two seconds until then. */
  HttpResponse<T> await(Endpoint.ProgressPoll waiting)
      throws Failure, IOException, InterruptedException {
    while (true) {
      try {
        return answer.get(SECONDS_BETWEEN_LOOKS, TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        pollProgress(waiting);
      } catch (ExecutionException e) {
        throw unknown(String.valueOf(e.getCause()));
      }
    }
  }

  /** A node that became unreachable may still have executed the request. */
  private void pollProgress(Endpoint.ProgressPoll waiting)
      throws Failure, IOException, InterruptedException {
    try {
      waiting.poll();
    } catch (Failure e) {
      throw e.exitCode() == Endpoint.UNREACHABLE ? unknown(e.getMessage()) : e;
    }
  }

  private Failure unknown(String why) {
    return new Failure(
        Endpoint.UNKNOWN,
        "the connection ended before the answer came, so it is unknown whether the node has"
            + " done this; "
            + advice
            + ": "
            + why);
  }
}
