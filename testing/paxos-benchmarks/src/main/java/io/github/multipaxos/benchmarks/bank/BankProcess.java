package io.github.multipaxos.benchmarks.bank;

import io.github.multipaxos.client.ClientOptions;
import io.github.multipaxos.client.member.ClientServer;
import io.github.multipaxos.client.member.Endpoint;
import io.github.multipaxos.commit.AtomicCommit;
import io.github.multipaxos.commit.Transaction;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.Role;
import io.github.multipaxos.testkit.process.Answers;
import io.github.multipaxos.testkit.process.Line;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.XADataSource;
import org.jspecify.annotations.Nullable;

/**
 * The main class of the JVMs of a {@link Bank}. Requests make it an H2 server, a member of the lock
 * cluster or a coordinator. URLs come on stdin too, because everybody can read a command line.
 */
final class BankProcess implements Answers {

  private static final String HOST = "127.0.0.1";

  private final Path directory;
  private final Pauses pauses = new Pauses();
  private final Map<String, XADataSource> databases = new LinkedHashMap<>();
  private @Nullable Endpoint<Request, Reply, Event> member;
  private @Nullable Teller teller;
  private @Nullable Coordinator coordinator;

  private BankProcess(Path directory) {
    this.directory = directory;
  }

  /** Takes the directory of the bank. */
  public static void main(String[] args) {
    Path directory = Path.of(args[0]);
    Answers.serve(directory, () -> new BankProcess(directory));
  }

  @Override
  public Line answer(Line request) throws Exception {
    Line ok = Line.of("ok");
    switch (request.verb()) {
      case "h2" -> H2Server.serve(directory, request);
      case "member" -> member = startMember(request);
      case "leads" -> {
        return ok.with("is", Objects.requireNonNull(member).node().details().role() == Role.LEADER);
      }
      case "databases" -> useDatabases(request);
      case "plain" -> {
        String name = request.text("name");
        boolean isParallel = Boolean.parseBoolean(request.text("parallel"));
        coordinator = new TwoPhaseCommit(name, directory.resolve(name), databases, isParallel);
      }
      case "paxos" -> coordinator = startAtomicCommit(request);
      case "begin" -> {
        Step step = Step.valueOf(request.text("step"));
        return ok.with("is", teller().begin(coordinator(), request.count("account"), step));
      }
      case "told" -> {
        return ok.with("told", teller().told(request.count("account")));
      }
      case "hold-resolver" -> pauses.holdResolver();
      case "resolver-held" -> {
        return ok.with("is", pauses.isResolverHeld());
      }
      case "resume" -> {
        teller().resume();
        pauses.resumeResolver();
      }
      case "load" -> {
        Duration duration = Duration.ofNanos(request.number("nanos"));
        Instance.Load load = teller().load(coordinator(), request.count("clients"), duration);
        return ok.with("count", load.transfers())
            .with("nanos", load.nanos())
            .with("failure", load.failure());
      }
      default -> throw new IllegalArgumentException("unknown request " + request.verb());
    }
    return ok;
  }

  private Teller teller() {
    return Objects.requireNonNull(teller, "no databases");
  }

  private Coordinator coordinator() {
    return Objects.requireNonNull(coordinator, "no coordinator");
  }

  private void useDatabases(Line request) {
    for (String name : List.of(Teller.FIRST, Teller.SECOND)) {
      databases.put(name, pauses.wrap(Database.dataSource(request.text(name))));
    }
    teller = new Teller(request.text("firstTable"), request.text("secondTable"));
  }

  private Endpoint<Request, Reply, Event> startMember(Line request) throws IOException {
    int id = request.count("id");
    var endpoint =
        CoordinationService.start(
            node ->
                node.cluster(request.text("name"))
                    .self(id)
                    .members(Members.parse(request.text("members")))
                    .log(FileLog.in(directory.resolve("member-" + id)))
                    .transport(NettyTransport.create()));
    ClientServer.builder(endpoint)
        .bind(HOST)
        .port(request.count("port"))
        .clientAddresses(request.text("clientAddresses"))
        .start();
    return endpoint;
  }

  private Coordinator startAtomicCommit(Line request) throws Exception {
    ClientOptions options =
        ClientOptions.defaults().withTtl(Duration.ofMillis(request.number("ttl")));
    Coordination coordination =
        member != null
            ? Coordination.over(member.client(options))
            : Coordination.connect(client -> client.seeds(request.text("seeds")).options(options));
    AtomicCommit.Builder builder = AtomicCommit.builder(coordination);
    databases.forEach(builder::resource);
    AtomicCommit commit = builder.start();
    Duration timeout = Duration.ofMillis(request.number("timeout"));
    return work -> {
      try (Transaction transaction = commit.begin(timeout)) {
        work.run(transaction::connection);
        transaction.commit();
      }
    };
  }
}
