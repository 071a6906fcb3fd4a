package io.github.multipaxos.client.remote;

import static io.github.multipaxos.client.remote.Site.failure;
import static io.github.multipaxos.client.remote.Site.get;
import static io.github.multipaxos.client.tracing.Recorder.PARENT;
import static io.github.multipaxos.client.tracing.Recorder.STATE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.proto.Wire;
import io.github.multipaxos.client.tracing.PaxosTracing;
import io.github.multipaxos.client.tracing.Recorder;
import io.github.multipaxos.model.Decree;
import io.github.multipaxos.record.LogRecord;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an observed member makes of the trace headers of its remote clients. */
class RemoteTracingTest {

  private static final String SERVED =
      "paxos.serve String [code=none, outcome=success, type=String]";

  private final Site site = new Site();
  private final Recorder ofMember = new Recorder();
  private ClientServer server;

  @BeforeEach
  void start() throws IOException {
    site.service =
        Tally.SERVICE.withValidator(
            request -> {
              if (request.equals("bad")) {
                throw RefusedException.invalid("no").withCode("BAD");
              }
            });
    server = site.serve(site.single());
    PaxosTracing.bind(site.own(site.member(1).client()), ofMember.registry);
  }

  @AfterEach
  void close() {
    site.close();
  }

  private static Wire.Request.Builder traced(
      Wire.Request.Builder request, String parent, String state) {
    return request
        .setTraceparent(ByteString.copyFrom(parent, ISO_8859_1))
        .setTracestate(ByteString.copyFrom(state, ISO_8859_1));
  }

  /** Returns the bytes of each command in the member's log. */
  private List<String> logged() {
    return site.disk(1).durableRecords().stream()
        .map(it -> it instanceof LogRecord.Voted voted ? voted.vote().decree() : null)
        .filter(Decree.CommandBatch.class::isInstance)
        .flatMap(it -> ((Decree.CommandBatch) it).commands().stream())
        .map(it -> new String(it.payload().toArray(), ISO_8859_1))
        .toList();
  }

  @Test
  void theMemberGetsTheContextOfEachCommandAndQueryButNoBaggage() throws Exception {
    Recorder ofClient = new Recorder();
    ObservationRegistry registry = ofClient.registry;
    var client = site.client(server);
    PaxosTracing.bind(client, registry);

    assertThat(get(client.exec("add"))).isEqualTo("1");
    assertThat(get(client.query("get")).value()).isEqualTo("1");
    assertThat(failure(client.exec("bad"))).isInstanceOf(RefusedException.class);
    assertThat(failure(client.query("bad"))).isInstanceOf(RefusedException.class);

    String refused = "paxos.serve String [code=BAD, outcome=refused, type=String]";
    assertThat(ofMember.spans()).containsExactly(SERVED, SERVED, refused, refused);
    assertThat(ofMember.received).hasSize(4).containsOnly(PARENT + " " + STATE + " null");
    assertThat(ofClient.spans())
        .isEqualTo(ofMember.spans().stream().map(it -> it.replace("serve", "call")).toList());
    assertThat(logged()).anyMatch(it -> it.endsWith("add")).noneMatch(it -> it.contains(PARENT));
  }

  @Test
  void theMemberObservesAllItsEmbeddedClients() throws Exception {
    get(site.own(site.member(1).client()).exec("add"));

    assertThat(ofMember.spans())
        .containsExactly("paxos.call String [code=none, outcome=success, type=String]");
  }

  /** The member logs a repeat like the first attempt. */
  @Test
  void theLoggedBytesAreTheSameWithAndWithoutAContext() throws Exception {
    RawClient client = site.raw(server).welcomed();
    Wire.SessionId session = client.open();

    client.call(RawClient.exec(session, 1, "marked"));
    client.call(traced(RawClient.exec(session, 1, "marked"), PARENT, STATE));

    assertThat(ofMember.received).containsExactly("null null null", PARENT + " " + STATE + " null");
    List<String> both = logged().stream().filter(it -> it.contains("marked")).toList();
    assertThat(both).hasSize(2).containsOnly(both.get(0));
  }

  @Test
  void theMemberServesARequestWithMalformedHeadersAndIgnoresThem() throws Exception {
    RawClient client = site.raw(server).welcomed();
    List<String> parents =
        List.of(
            "",
            "\u00ff\u00fe",
            PARENT.substring(1),
            PARENT + "0".repeat(100_000),
            PARENT.toUpperCase(Locale.ROOT),
            "ff" + PARENT.substring(2),
            "00-" + "0".repeat(32) + PARENT.substring(35),
            PARENT.substring(0, 36) + "0".repeat(16) + "-01");
    String longest = "a=" + "b".repeat(510);

    for (String parent : parents) {
      client.call(traced(RawClient.query("get"), parent, STATE));
    }
    assertThat(ofMember.received).hasSameSizeAs(parents).containsOnly("null null null");
    ofMember.received.clear();
    for (String state : List.of("a=b\r\nc", "a=\u00ff", longest + "b", longest)) {
      client.call(traced(RawClient.query("get"), PARENT, state));
    }

    String alone = PARENT + " null null";
    assertThat(ofMember.received)
        .containsExactly(alone, alone, alone, PARENT + " " + longest + " null");
    assertThat(ofMember.spans()).containsOnly(SERVED);
  }

  /** Clients in other languages have these bytes built in. */
  @Test
  void theHeadersAreTheFields11And12() throws Exception {
    Wire.Request request = traced(Wire.Request.newBuilder(), "p", "s").build();

    assertThat(HexFormat.of().formatHex(request.toByteArray())).isEqualTo("5a0170620173");
  }

  @Test
  void theMemberAnswersAlthoughItsHandlerThrows() throws Exception {
    ofMember.onStep =
        step -> {
          if (!step.equals("supports")) {
            throw new IllegalStateException("of the handler");
          }
        };
    var client = site.client(server);

    assertThat(get(client.exec("add"))).isEqualTo("1");
    assertThat(get(client.query("get")).value()).isEqualTo("1");
    assertThat(failure(client.exec("bad"))).hasMessage("no");
    assertThat(ofMember.spans()).hasSize(3);
  }
}
