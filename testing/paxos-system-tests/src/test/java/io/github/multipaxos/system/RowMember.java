package io.github.multipaxos.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.cli.file.FileCommands;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.system.compatibility.Commands;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A member with its status port, for the tests that look at rows. */
class RowMember<C, R> implements AutoCloseable {
  final int port = Loopback.freePort();
  private final int callsPort = Loopback.freePort();
  final Replica<?, C, R> replica;
  String err = "";

  RowMember(TableMachine<?, C, R> machine, Path data, Map<String, Object> more) throws IOException {
    Settings own =
        Settings.of(
            Map.of(
                "data",
                data,
                "segment-bytes",
                "1m",
                "status.listen",
                "127.0.0.1:" + port,
                "serve.http.listen",
                "127.0.0.1:" + callsPort));
    replica = Replica.start(machine, own.or(Settings.of(more)));
    replica.whenReady().join();
  }

  int run(Writer out, String... words) {
    StringWriter errors = new StringWriter();
    String endpoint = "127.0.0.1:" + (words[0].equals("call") ? callsPort : port);
    Stream<String> place =
        words[0].equals("export") ? Stream.of() : Stream.of("--endpoint", endpoint);
    int code =
        FileCommands.execute(
            Commands.paxos().setOut(new PrintWriter(out)).setErr(new PrintWriter(errors)),
            Stream.concat(Stream.of(words), place).toArray(String[]::new));
    err = errors.toString();
    return code;
  }

  /** Returns the lines of the output, with apostrophes in place of quotation marks. */
  List<String> paxos(String... words) {
    StringWriter out = new StringWriter();
    assertThat(run(out, words)).as(() -> err).isZero();
    return out.toString().replace('"', '\'').lines().toList();
  }

  String failure(int exitCode, String... words) {
    StringWriter out = new StringWriter();
    assertThat(run(out, words)).as(() -> out + err).isEqualTo(exitCode);
    assertThat(out.toString()).isEmpty();
    return err;
  }

  /** Returns the whole answer. A socket can send any header, also {@code Host}. */
  String http(String request, String... headers) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String lines = String.join("", Stream.of(headers).map(it -> it + "\r\n").toList());
      socket.getOutputStream().write((request + " HTTP/1.0\r\n" + lines + "\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Override
  public void close() {
    replica.close();
  }
}
