package io.github.multipaxos.system.processes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.table.rocksdb.RocksFactory;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.resolver.NameResolver;
import io.netty.util.Timer;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.slf4j.Logger;

/**
 * Compiles and runs an application that is a Java module. It requires only the modules of the
 * library and must compile without warnings.
 */
class ModularApplicationIT {

  private static final String MODULE =
      """
      module app {
        requires io.github.multipaxos.log;
        requires io.github.multipaxos.transport.netty;
      }
      """;

  private static final String MAIN =
      """
      package app;

      import io.github.multipaxos.Codec;
      import io.github.multipaxos.Moment;
      import io.github.multipaxos.PaxosNode;
      import io.github.multipaxos.Snapshot;
      import io.github.multipaxos.StateMachine;
      import io.github.multipaxos.log.FileLog;
      import io.github.multipaxos.transport.netty.NettyOptions;
      import io.github.multipaxos.transport.netty.NettyTransport;
      import java.io.DataInputStream;
      import java.io.DataOutputStream;
      import java.io.IOException;
      import java.io.InputStream;
      import java.nio.file.Path;

      final class Main implements StateMachine<Long, Long> {
        private long total;

        @Override
        public Long apply(Long amount, Moment at) {
          return total += amount;
        }

        @Override
        public Snapshot snapshot() {
          long captured = total;
          return out -> new DataOutputStream(out).writeLong(captured);
        }

        @Override
        public void restore(InputStream in) throws IOException {
          total = new DataInputStream(in).readLong();
        }

        public static void main(String[] args) throws IOException {
          var quickly = NettyOptions.builder().maxReconnect(java.time.Duration.ofMillis(50)).build();
          try (PaxosNode<Long, Long> node =
              PaxosNode.builder(new Main(), Codec.longs())
                  .self(1)
                  .members("1=127.0.0.1:" + args[0])
                  .log(FileLog.in(Path.of(args[1])))
                  .transport(NettyTransport.create(quickly))
                  .start()) {
            System.out.println("total " + node.propose(5L).join());
          }
        }
      }
      """;

  private static final String RECORDS =
      """
      package app;

      import io.github.multipaxos.Moment;
      import io.github.multipaxos.replica.RecordMachine;
      import io.github.multipaxos.replica.Replica;
      import io.github.multipaxos.text.Settings;
      import java.io.IOException;
      import java.util.Map;

      final class Main extends RecordMachine<Main.Total, Main.Add, Main.Total> {
        record Total(long sum) {}
        record Add(long amount) {}

        Main() {
          super(new Total(0));
        }

        @Override
        public Total apply(Add add, Moment at) {
          setState(new Total(state().sum() + add.amount()));
          return state();
        }

        public static void main(String[] args) throws IOException {
          var settings = Settings.of(Map.of("id", 1, "members", "1=127.0.0.1:" + args[0],
              "data", args[1], "max-reconnect", "50ms", "segment-bytes", "1m"));
          try (var replica = Replica.start(new Main(), settings)) {
            replica.whenReady().join();
            System.out.println(replica.propose(new Add(5)).join());
          }
        }
      }
      """;

  private static final String TABLES =
      """
      package app;

      import io.github.multipaxos.Moment;
      import io.github.multipaxos.OutcomeUnknownException;
      import io.github.multipaxos.replica.Replica;
      import io.github.multipaxos.replica.TableMachine;
      import io.github.multipaxos.table.Cell;
      import io.github.multipaxos.table.Deadlines;
      import io.github.multipaxos.table.Table;
      import io.github.multipaxos.text.Settings;
      import java.io.IOException;
      import java.util.Map;

      final class Main extends TableMachine<Main.State, Main.Add, Long> {
        record Key(String shelf, int place) {}
        record State(Table<Key, Long> counts, Cell<Add> last, Deadlines<Key> ends) {}
        record Add(Key key, long amount) {}

        Main() {
          onDue(State::ends, (key, at) -> state().counts().remove(key));
        }

        @Override
        public Long apply(Add add, Moment at) {
          state().last().set(add);
          state().ends().schedule(add.key(), at.timeMillis() + 3_600_000);
          return state().counts().merge(add.key(), add.amount(), Math::addExact);
        }

        public static void main(String[] args) throws IOException {
          var settings = Settings.of(Map.of("id", 1, "members", "1=127.0.0.1:" + args[0],
              "data", args[1], "max-reconnect", "50ms", "segment-bytes", "1m"));
          try (var replica = Replica.start(new Main(), settings)) {
            replica.whenReady().join();
            replica.propose(new Add(new Key("a", 1), 5)).join();
            var failure = replica.propose(new Add(new Key("a", 1), Long.MAX_VALUE))
                .handle((sum, thrown) -> (OutcomeUnknownException)
                    (thrown instanceof OutcomeUnknownException ? thrown : thrown.getCause()));
            System.out.println("code " + failure.join().code());
            replica.node().snapshot().join();
            System.out.println(replica.read(it -> it.counts().startingWith("a")).join());
            System.out.println("last " + replica.read(it -> it.last().get().get().amount()).join());
          }
        }
      }
      """;

  /** One class from each jar that the application needs. */
  private static final List<Class<?>> LIBRARIES =
      List.of(
          PaxosNode.class,
          FileLog.class,
          NettyTransport.class,
          CborCodec.class,
          PaxosClient.class,
          PaxosHost.class,
          Replica.class,
          Logger.class,
          ByteString.class,
          ByteBuf.class,
          Timer.class,
          Channel.class,
          NameResolver.class,
          UnixChannel.class,
          ByteToMessageDecoder.class,
          SslHandler.class,
          Epoll.class);

  private final List<Class<?>> libraries = new ArrayList<>(LIBRARIES);

  @TempDir private Path directory;

  @Test
  @Tag("full")
  void compilesWithoutFurtherModulesAndRuns() throws Exception {
    assertThat(compileAndRun(MODULE, MAIN)).contains("total 5");
  }

  @Test
  @Tag("full")
  void runsARecordMachineOrSaysWhatToOpen() throws Exception {
    String module = "module app { requires io.github.multipaxos.replica; %s }";
    String opens = "opens app to io.github.multipaxos.codec;";

    assertThat(compileAndRun(module.formatted(""), RECORDS)).contains(opens);
    assertThat(compileAndRun(module.formatted(opens), RECORDS)).contains("Total[sum=5]");
  }

  @Test
  void runsATableMachineOrSaysWhatToOpen() throws Exception {
    String module = "module app { requires io.github.multipaxos.replica; %s }";
    String opens = "opens app to io.github.multipaxos.codec;";

    assertThat(compileAndRun(module.formatted(""), TABLES)).contains(opens);
    assertThat(compileAndRun(module.formatted(opens), TABLES))
        .contains("code APPLY_FAILED", "{Key[shelf=a, place=1]=5}", "last 5");
  }

  @Test
  @Tag("full")
  void findsTheStoreOnDiskOrSaysWhatToAdd() throws Exception {
    String module =
        "module app { requires io.github.multipaxos.replica; opens app to io.github.multipaxos.codec; }";
    String source =
        TABLES
            .replace("\"id\", 1,", "\"id\", 1, \"tables.store\", \"disk\",")
            .replace(
                "state().last().set(add);",
                """
                state().last().set(add);
                for (int i = 0; i < 10_000; i++) { // enough to open the database
                  state().counts().put(new Key("b".repeat(100), i), 0L);
                }
                """);

    assertThat(compileAndRun(module, source))
        .contains(
            "tables.store=disk needs the dependency io.github.multipaxos:paxos-tables-rocksdb")
        .doesNotContain("last 5");
    libraries.addAll(List.of(RocksFactory.class, RocksDB.class));
    assertThat(compileAndRun(module, source))
        .contains("code APPLY_FAILED", "{Key[shelf=a, place=1]=5}", "last 5");
  }

  private String compileAndRun(String descriptor, String source) throws Exception {
    Path classes = directory.resolve("classes");
    Path module = write("module-info.java", descriptor);
    Path main = write("app/Main.java", source);

    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int failed =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                null,
                errors,
                "-Xlint:all",
                "-Werror",
                "--release=25",
                "--module-path=" + modulePath(),
                "-d",
                classes.toString(),
                module.toString(),
                main.toString());
    assertThat(failed).as(errors.toString(StandardCharsets.UTF_8)).isZero();

    String path = modulePath() + File.pathSeparator + classes;
    return run("--module-path", path, "--module", "app/app.Main");
  }

  private Path write(String name, String text) throws IOException {
    Path file = directory.resolve("source").resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private String modulePath() {
    return libraries.stream()
        .map(ModularApplicationIT::placeOf)
        .distinct()
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static String placeOf(Class<?> library) {
    try {
      return Path.of(library.getProtectionDomain().getCodeSource().getLocation().toURI())
          .toString();
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }

  private String run(String... options) throws Exception {
    Child application =
        Jvm.small(192)
            .addAll(List.of(options))
            .add(KvCluster.freePorts(1).get(0), directory.resolve("data"))
            .start(directory.resolve("output"));
    application.awaitExit();
    return application.output();
  }
}
