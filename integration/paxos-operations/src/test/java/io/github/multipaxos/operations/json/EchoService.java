package io.github.multipaxos.operations.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.Converter;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.request.Command;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.table.Table;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One member with a status port, whose requests return {@link EveryType} as they got it. */
final class EchoService implements AutoCloseable {

  record State(Table<String, Long> unused) {}

  sealed interface Request {}

  record Echo(EveryType value) implements Request, Command<Machine, EveryType> {
    @Override
    public EveryType applyTo(Machine machine, Moment at) {
      return value;
    }
  }

  record Mirror(Optional<EveryType> value) implements Request, Query<State, Optional<EveryType>> {
    @Override
    public Optional<EveryType> readFrom(State state, Moment at) {
      return value;
    }
  }

  enum Ping implements Request, Command<Machine, Void> {
    PING;

    @Override
    public Void applyTo(Machine machine, Moment at) {
      return null;
    }
  }

  static final class Machine extends TableMachine<State, Request, Object> {
    @Override
    protected List<Converter<?>> converters() {
      return List.of(EveryType.CURRENCY);
    }
  }

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String address = "127.0.0.1:" + Loopback.freePort();
  private final Replica<State, Request, Object> replica;

  EchoService(Path data) throws IOException {
    Map<String, Object> settings =
        Map.of("development", true, "data", data, "serve.http.listen", address);
    replica = Replica.start(new Machine(), Settings.of(settings));
    replica.whenReady().join();
  }

  String url() {
    return "http://" + address;
  }

  String get(String path) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(URI.create(url() + path)), 200);
  }

  String call(String name, String json, int status) throws IOException, InterruptedException {
    return send(
        HttpRequest.newBuilder(URI.create(url() + "/requests/" + name))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json)),
        status);
  }

  private String send(HttpRequest.Builder request, int status)
      throws IOException, InterruptedException {
    HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as("%s", answer.body()).isEqualTo(status);
    return answer.body().strip();
  }

  @Override
  public void close() {
    replica.close();
  }
}
