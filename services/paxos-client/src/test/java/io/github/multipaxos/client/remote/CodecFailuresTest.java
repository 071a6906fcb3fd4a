package io.github.multipaxos.client.remote;

import static io.github.multipaxos.client.remote.Site.failure;
import static io.github.multipaxos.client.remote.Site.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.Moment;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.watch.Feed;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nulls, and values that a codec fails on, with an embedded and a remote client. */
class CodecFailuresTest {

  /** The values that cannot be encoded, and what the error says of each. */
  private static final Map<String, String> CAUSES =
      Map.of("!throws", "Note.text is null", "!cyclic", "StackOverflowError", "!nothing", "null");

  private static final Service<String, String, String> SERVICE =
      Service.of("tally", new Picky(false), new Picky(false), new Picky(false));

  private final Site site = new Site();
  private Endpoint<String, String, String> member;
  private PaxosClient<String, String, String> remote;
  private List<PaxosClient<String, String, String>> clients;

  private record Picky(boolean carriesNull) implements Codec<String> {
    @Override
    public byte[] encode(String value) {
      if (value == null && carriesNull) {
        return new byte[0];
      }
      return switch (value) {
        case "!throws" -> throw new IllegalArgumentException("Note.text is null");
        case "!cyclic" -> encode(value).clone();
        case "!nothing" -> null;
        case "!error" -> throw new AssertionError("the codec fails");
        default -> Codec.strings().encode(value);
      };
    }

    @Override
    public String decode(ByteBuffer bytes) {
      return bytes.hasRemaining() ? Codec.strings().decode(bytes) : null;
    }

    @Override
    public Codec<String> withNulls() {
      return new Picky(true);
    }
  }

  /** Returns and publishes what follows the first letter of a request, which is the key. */
  private static final class Echo implements ServiceMachine<String, String, String> {
    private final Feed<String> feed =
        Feed.retaining(1 << 20, it -> SERVICE.events().encode(it).length);
    private int applied;

    @Override
    public String apply(String command, Moment at) {
      applied++;
      String value = query(command, at);
      feed.publish(command.substring(0, 1), value);
      return value;
    }

    @Override
    public String query(String query, Moment at) {
      if (query.equals("count")) {
        return Integer.toString(applied);
      }
      return query.length() == 1 ? null : query.substring(1);
    }

    @Override
    public Feed<String> feed() {
      return feed;
    }

    @Override
    public Snapshot snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream in) {}
  }

  @BeforeEach
  void start() throws Exception {
    site.service = SERVICE;
    site.machines = id -> new Echo();
    member = site.single();
    ClientServer server = site.serve(member);
    remote = site.own(RemoteClient.builder(SERVICE).seeds("127.0.0.1:" + server.port()).start());
    clients = List.of(site.own(member.client()), remote);
  }

  @AfterEach
  void close() {
    site.close();
  }

  @Test
  void aNullArrivesAsAResultAndAsAnEvent() throws Exception {
    for (var client : clients) {
      assertThat(get(client.exec("a"))).isNull();
      assertThat(get(client.query("a")).value()).isNull();
      assertThat(Watcher.of(client, "a", 10).events()).containsExactly((String) null);
    }
  }

  @Test
  void aResultThatCannotBeEncodedCostsItsClientAnError() throws Exception {
    for (var client : clients) {
      CAUSES.forEach(
          (value, cause) ->
              assertThat(failure(client.exec("a" + value)))
                  .hasMessageContainingAll("was applied", cause)
                  .isInstanceOfSatisfying(
                      OutcomeUnknownException.class,
                      it -> {
                        assertThat(it.code()).isEqualTo(ErrorCodes.CODEC_FAILED);
                        assertThat(it.code()).isEqualTo(ErrorCodes.CODEC_FAILED);
                      }));
    }

    assertThat(get(remote.query("count")).value()).isEqualTo("6");
    assertThat(failure(remote.query("a!throws")))
        .hasMessageContaining("Note.text is null")
        .isInstanceOfSatisfying(
            RefusedException.class, it -> assertThat(it.code()).isEqualTo(ErrorCodes.CODEC_FAILED));
    assertThat(member.node().details().failure()).isEmpty();
  }

  @Test
  void anEventThatCannotBeEncodedEndsOnlyTheWatchesThatWouldGetIt() throws Exception {
    Watcher affected = Watcher.of(remote, "a", 10);
    Watcher other = Watcher.of(remote, "b", 10);

    assertThat(failure(remote.exec("a!throws"))).isInstanceOf(OutcomeUnknownException.class);
    Watcher resumed = new Watcher();
    remote.watch("a", get(remote.query("count")).slot()).subscribe(resumed);
    resumed.subscription().request(10);
    get(remote.exec("alater"));
    get(remote.exec("bother"));

    assertThat(failure(affected.end)).hasMessageContainingAll("watch after", "Note.text is null");
    assertThat(resumed.events()).containsExactly("later");
    assertThat(other.events()).containsExactly("other");
  }

  @Test
  void aCommandThatCannotBeEncodedIsRefusedAndLeavesTheSessionUsable() throws Exception {
    for (var client : clients) {
      CAUSES.forEach(
          (command, cause) ->
              assertThat(failure(client.exec(command)))
                  .isInstanceOf(RefusedException.class)
                  .hasMessageContaining(cause));
      for (int i = 0; i < 40; i++) { // more than a session may have in flight
        assertThat(failure(client.exec("!error"))).hasMessage("the codec fails");
      }

      assertThat(get(client.exec("afine"))).isEqualTo("fine");
    }

    assertThat(failure(remote.query("!throws"))).isInstanceOf(RefusedException.class);
    assertThat(get(remote.query("count")).value()).isEqualTo("2");
  }
}
