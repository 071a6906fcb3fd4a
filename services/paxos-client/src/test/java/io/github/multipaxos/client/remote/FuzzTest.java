package io.github.multipaxos.client.remote;

import static io.github.multipaxos.client.remote.RawClient.exec;
import static io.github.multipaxos.client.remote.RawClient.query;
import static io.github.multipaxos.client.remote.RawClient.request;
import static io.github.multipaxos.client.remote.Site.get;
import static io.github.multipaxos.client.remote.Site.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.Codec;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.client.proto.Wire;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends bad input, after which the node must still run. */
class FuzzTest {

  private static final long[] NUMBERS = {
    0,
    1,
    2,
    3,
    -1,
    33,
    Integer.MAX_VALUE,
    Integer.MIN_VALUE,
    Long.MAX_VALUE,
    Long.MAX_VALUE - 1,
    Long.MIN_VALUE
  };
  private static final List<String> PAYLOADS =
      List.of(
          "add",
          "get",
          "",
          "!deep",
          "!error",
          "!null",
          "!huge",
          "!unstable",
          "!encode",
          "!alias",
          "invalid",
          "fatal");

  private final Random random = new Random(31);

  private final Site site = new Site();

  @AfterEach
  void close() {
    site.close();
  }

  @BeforeEach
  void useACodecThatFailsInManyWays() {
    Codec<String> codec =
        Codec.of(FuzzTest::encode, bytes -> decode(Codec.strings().decode(bytes)));
    site.service =
        Service.of("tally", codec, Codec.strings(), Codec.strings())
            .withValidator(
                request -> {
                  if (request.equals("invalid")) {
                    throw new IllegalArgumentException("the validator says no");
                  } else if (request.equals("fatal")) {
                    throw new AssertionError("the validator fails");
                  }
                });
  }

  private static byte[] encode(String request) {
    return switch (request) {
      case "!encode" -> throw new IllegalStateException("cannot encode");
      case "!unstable" -> "!error".getBytes(UTF_8);
      case "!alias" -> "invalid".getBytes(UTF_8);
      default -> request.getBytes(UTF_8);
    };
  }

  private static String decode(String text) {
    return switch (text) {
      case "!deep" -> "x" + decode(text);
      case "!error" -> throw new IllegalStateException("cannot decode");
      case "!null" -> null;
      case "!huge" -> throw new OutOfMemoryError("a forged length");
      default -> text;
    };
  }

  private void assertServes(Endpoint<?, ?, ?> member, ClientServer server) throws Exception {
    until(
        () -> server.connections() == 0 && server.watches() == 0 && server.requestsInFlight() == 0);
    assertThat(get(site.client(server).exec("four"))).isEqualTo("4");
    assertThat(member.node().details().failure()).isEmpty();
  }

  @Test
  void refusesWhatTheCodecOrTheValidatorFailsOn() throws Exception {
    var member = site.single();
    ClientServer server = site.serve(member);
    try (RawClient client = site.raw(server).welcomed()) {
      Wire.SessionId session = client.open();
      for (String command : PAYLOADS.subList(3, PAYLOADS.size())) {
        assertThat(client.call(exec(session, 1, command)).getFailure().getKind())
            .as(command)
            .isEqualTo(Wire.Failure.Kind.INVALID);
      }
      for (var request :
          List.of(
              request(),
              query("!deep"),
              query("get").setTimeoutMillis(0),
              exec(session, 0, "add"),
              request().setOpen(Wire.Open.getDefaultInstance()),
              request().setClose(Wire.SessionId.getDefaultInstance()))) {
        assertThat(client.call(request).getFailure().getKind())
            .isEqualTo(Wire.Failure.Kind.INVALID);
      }
    }
    assertServes(member, server);
  }

  private long number() {
    return NUMBERS[random.nextInt(NUMBERS.length)];
  }

  private Wire.Request.Builder anyRequest(Wire.SessionId own) {
    Wire.SessionId session =
        random.nextInt(4) > 0
            ? own
            : Wire.SessionId.newBuilder().setSlot(number()).setIndex((int) number()).build();
    ByteString payload =
        ByteString.copyFromUtf8(
            PAYLOADS.get(random.nextInt(random.nextBoolean() ? 3 : PAYLOADS.size())));
    Wire.Request.Builder request =
        random.nextInt(8) > 0
            ? request()
            : request().setTimeoutMillis(number()).setClusterId(number());
    long sequence = number();
    return switch (random.nextInt(12)) {
      case 0 -> request.setOpen(Wire.Open.newBuilder().setTtlMillis(number()));
      case 1 -> request.setKeepAlive(session);
      case 2 -> request.setClose(session);
      case 3, 4 ->
          request.setQuery(
              Wire.Query.newBuilder()
                  .setLevelValue(random.nextInt(5))
                  .setMaxAgeNanos(number())
                  .setQuery(payload));
      default ->
          request.setExec(
              Wire.Exec.newBuilder()
                  .setSession(session)
                  .setSequence(sequence)
                  .setAcknowledgedThrough(random.nextBoolean() ? sequence - 1 : number())
                  .setCommand(payload));
    };
  }

  @Test
  void answersEveryRequestWhateverItsFields() throws Exception {
    var member = site.single();
    ClientServer server = site.serve(member);
    Set<Wire.Reply.KindCase> kinds = new HashSet<>();
    try (RawClient client = site.raw(server).welcomed()) {
      for (int round = 0; round < 100; round++) {
        Wire.SessionId session = client.open();
        for (int i = 0; i < 15; i++) {
          kinds.add(client.call(anyRequest(session)).getKindCase());
        }
      }
    }
    assertThat(kinds).hasSizeGreaterThanOrEqualTo(6);
    assertServes(member, server);
  }

  private byte[] anyFrame(Wire.SessionId session) {
    Wire.ToServer.Builder frame = Wire.ToServer.newBuilder();
    return (switch (random.nextInt(8)) {
          case 0, 1 ->
              frame.setWatch(
                  Wire.Watch.newBuilder().setId(random.nextInt(2)).setAfterSlot(number()));
          case 2 ->
              frame.setDemand(Wire.Demand.newBuilder().setId(random.nextInt(2)).setCount(number()));
          case 3 -> frame.setCancel(Wire.Cancel.newBuilder().setId(random.nextInt(2)));
          default -> frame.setRequest(anyRequest(session));
        })
        .build()
        .toByteArray();
  }

  private byte[] damaged(byte[] message) {
    byte[] bytes = random.nextInt(4) > 0 ? message : Arrays.copyOf(message, random.nextInt(3000));
    if (random.nextInt(8) == 0) {
      Arrays.fill(bytes, (byte) 0x7b); // the start of an unknown group, nested without end
    }
    byte[] frame = RawClient.framed(bytes);
    frame[random.nextInt(frame.length)] = (byte) random.nextInt();
    return frame;
  }

  @Test
  void survivesDamagedFrames() throws Exception {
    var member = site.single();
    ClientServer server = site.serve(member);
    int rounds = 300 / Integer.getInteger("tests.oneIn", 1);
    for (int round = 0; round < rounds; round++) {
      try (RawClient client = new RawClient(server.port())) {
        List<byte[]> frames = new ArrayList<>();
        if (round % 4 == 0) {
          frames.add(damaged(RawClient.hello("user", "password").build().toByteArray()));
        } else {
          Wire.SessionId session = client.welcomed().open();
          for (int i = 0; i < 12; i++) {
            frames.add(
                random.nextInt(4) == 0
                    ? damaged(anyFrame(session))
                    : RawClient.framed(anyFrame(session)));
          }
        }
        sendUntilRefused(client, frames);
      }
    }
    assertThat(server.refusals()).isGreaterThan(rounds / 3);
    assertServes(member, server);
  }

  private static void sendUntilRefused(RawClient client, List<byte[]> frames) throws IOException {
    try {
      for (byte[] frame : frames) {
        client.write(Arrays.copyOf(frame, 2));
        client.write(Arrays.copyOfRange(frame, 2, frame.length));
      }
      client.drain();
    } catch (SocketException e) {
      // The server has closed the connection, as it may.
    }
  }
}
