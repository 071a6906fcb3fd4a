package io.github.multipaxos.examples.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.PaxosConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Holds the conversations of {@code redis-replies.txt} in both versions of the protocol. To check
 * the file itself, start {@code redis-server --databases 1 --save ''} on this machine and give its
 * port in the system property {@code redis.port}. The test deletes all its keys.
 */
class RedisRepliesTest {

  private static final Pattern BYTE = Pattern.compile("\\^(\\p{XDigit}{2})");

  private static RespServer server;

  @BeforeAll
  static void start() throws IOException {
    ConnectionLimits limits = ConnectionLimits.of(PaxosConfig.defaults());
    server = RespServer.start(ClientOptions.at("127.0.0.1", 0), new FakeStore(), limits);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  static Stream<String> conversations() throws IOException {
    String all = Files.readString(Path.of("src/test/resources/redis-replies.txt"));
    return Stream.of(all.split("\\R\\R")).filter(block -> !block.startsWith("#"));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("conversations")
  void answersAsRedisDoes(String conversation) throws IOException {
    for (int version = 2; version <= 3; version++) {
      try (RawClient client = new RawClient(Integer.getInteger("redis.port", server.port()))) {
        client.ask("FLUSHALL");
        client.ask("HELLO", Integer.toString(version));
        for (String line : conversation.lines().toList()) {
          check(client, line, version);
        }
      }
    }
  }

  private static void check(RawClient client, String line, int version) throws IOException {
    if (line.equals("closed")) {
      assertThat(client.isClosedByServer()).isTrue();
      return;
    }
    List<String> parts = List.of(line.split(" => "));
    String request = bytes(parts.get(0));
    String reply = bytes(parts.get(version == 2 ? 1 : parts.size() - 1));

    client.send(request.endsWith("\n") ? request : request + "\r\n");

    assertThat(client.reply() + "|").as("%s in RESP%d", parts.get(0), version).isEqualTo(reply);
  }

  private static String bytes(String text) {
    return BYTE.matcher(text)
        .replaceAll(
            hex ->
                Matcher.quoteReplacement(Character.toString(Integer.parseInt(hex.group(1), 16))));
  }
}
