package io.github.multipaxos.client.logic;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.ClientSession;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.session.SessionCommand;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.session.SessionReply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** A client with the default times, all of whose work is done on the thread of the test. */
abstract class WithFakeLink {

  static final SessionId ID = new SessionId(1, 0);
  static final int WINDOW = 3;
  static final Duration MINUTE = Duration.ofMinutes(1);
  static final SessionReply<String> EXPIRED =
      new SessionReply.Rejected<>(SessionReply.RejectionCause.EXPIRED);

  final FakeClock clock = new FakeClock();
  final FakeLink link = new FakeLink(clock);
  final PaxosClient<String, String, String> client =
      LinkedClient.start(
          link,
          ClientOptions.defaults().withExecutor(Runnable::run),
          clock,
          new AtomicLong()::incrementAndGet);

  ClientSession<String, String> open() {
    ClientSession<String, String> session = client.session();
    link.only(SessionCommand.Open.class).reply(new SessionReply.Opened<>(ID, 10_000, WINDOW));
    return session;
  }

  static RejectedException rejected(String reason) {
    return new RejectedException(reason, "the member says " + reason);
  }

  /** Returns the failure as a callback gets it, so that a wrapper would show. */
  static Throwable failureOf(CompletableFuture<?> future) {
    assertThat(future).isCompletedExceptionally();
    return future.handle((value, failure) -> failure).join();
  }

  static String rejectionOf(CompletableFuture<?> future) {
    return ((RejectedException) failureOf(future)).code();
  }

  static String unknownCodeOf(CompletableFuture<?> future) {
    return ((OutcomeUnknownException) failureOf(future)).code();
  }
}
