import io.github.multipaxos.*;
import io.github.multipaxos.client.*;
import io.github.multipaxos.client.member.*;
import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.watch.Update;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.*;

/** Serves a {@code ServiceMachine} to a remote client, whose calls succeed, and fail in every way. */
public class CustomService implements AutoCloseable {
  private static final Service<String, String, String> NOTES =
      Service.of("notes", Codec.strings(), Codec.strings(), Codec.strings());
  private static final String PASSWORD = "a long password";

  private final Endpoint<String, String, String> endpoint;
  private final ClientServer server;

  /** Starts the only member. The client lacks its validator, so a refusal comes from here. */
  public CustomService(String directory, String member) throws IOException {
    endpoint =
        Endpoint.start(
            NOTES.withValidator(CustomService::validate),
            new Notes(),
            node ->
                node.self(1)
                    .members(member)
                    .log(FileLog.in(Path.of(directory)))
                    .transport(NettyTransport.create()));
    server = ClientServer.builder(endpoint).port(0).password(Secret.of(PASSWORD)).start();
  }

  private static void validate(String request) {
    if (request.isBlank()) {
      throw new IllegalArgumentException("a note needs a text");
    }
  }

  public String address() {
    return "127.0.0.1:" + server.port();
  }

  /** Runs the client, and returns the exceptions of the calls that had to fail. */
  public static List<Exception> call(String address) throws InterruptedException {
    try (PaxosClient<String, String, String> client = connect(address, PASSWORD);
        PaxosClient<String, String, String> stranger = connect(address, "another password")) {
      Check.equal("the result", "first", client.exec("first").join());
      Answer<String> answer = client.query("note").join();
      Check.equal("the note", "first", answer.value());
      Events events = new Events();
      client.watch("note", answer.slot()).subscribe(events);
      client.exec("draft").join();
      Check.equal("the first event", "wrote draft", events.next());
      Check.equal("the second event", "erased draft", events.next());

      var invalid = Check.fails("no text", RefusedException.class, () -> client.exec(" ").join());
      Check.that("it is invalid", !invalid.isDenied());
      var denied = Check.fails("a stranger", RefusedException.class, () -> stranger.query("x").join());
      Check.that("it is denied", denied.isDenied());
      var rejected =
          Check.fails("a large query", RejectedException.class, () -> client.query("large").join());
      Check.equal("its code", "TOO_LARGE", rejected.code());
      var unknown =
          Check.fails(
              "a large result", OutcomeUnknownException.class, () -> client.exec("large").join());
      Check.equal("its code", "RESULT_LOST", unknown.code());
      Check.equal("the note", "large", client.query("note").join().value());
      return List.of(invalid, denied, rejected, unknown);
    }
  }

  private static PaxosClient<String, String, String> connect(String address, String password) {
    Duration patience = Duration.ofMinutes(1);
    return RemoteClient.builder(NOTES)
        .seeds(address)
        .password(Secret.of(password))
        .options(ClientOptions.defaults().withTtl(patience).withTimeout(patience))
        .start();
  }

  @Override
  public void close() {
    server.close();
    endpoint.close();
  }

  private static final class Events implements Flow.Subscriber<Update<String>> {
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    String next() throws InterruptedException {
      return received.poll(1, TimeUnit.MINUTES);
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Update<String> update) {
      if (update instanceof Update.Events<String> slot) {
        received.addAll(slot.events());
      }
    }

    @Override
    public void onError(Throwable failure) {
      received.add(failure.toString());
    }

    @Override
    public void onComplete() {}
  }
}
