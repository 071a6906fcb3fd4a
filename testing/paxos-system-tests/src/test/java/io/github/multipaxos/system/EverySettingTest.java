package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.PaxosConfig;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.examples.kv.store.KvCodec;
import io.github.multipaxos.examples.kv.store.KvStateMachine;
import io.github.multipaxos.log.Durability;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.log.FileLogOptions;
import io.github.multipaxos.operations.OperationsOptions;
import io.github.multipaxos.text.Secret;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import io.github.multipaxos.transport.netty.NettyOptions;
import io.github.multipaxos.transport.netty.NettyTransport;
import io.github.multipaxos.transport.netty.Tls;
import io.github.multipaxos.transport.netty.tls.KeyFiles;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that each setting of the library can be given as text. */
class EverySettingTest {

  @TempDir private Path scratch;

  @Test
  void everyComponentOfTheOptionsHasAKeyThatSetsIt() throws ReflectiveOperationException {
    assertEachIsSet(PaxosConfig.defaults(), PaxosConfig.defaults()::with);
    assertEachIsSet(FileLogOptions.DEFAULT, FileLogOptions.DEFAULT::with);
    assertEachIsSet(NettyOptions.defaults(), NettyOptions.defaults()::with);
  }

  private static void assertEachIsSet(Object defaults, Function<Settings, Object> with)
      throws ReflectiveOperationException {
    assertThat(with.apply(Settings.of(Map.of()))).isEqualTo(defaults);
    for (Method setting : accessorsOf(defaults.getClass())) {
      String name = setting.getName();
      if (!List.of("listen", "tls", "suspectSilence").contains(name)) { // tested below
        Object other = otherValue(name, setting.invoke(defaults));
        Object changed = with.apply(Settings.of(Map.of(name, other.toString())));
        assertThat(setting.invoke(changed)).as(name).hasToString(other.toString());
      }
    }
  }

  private static Object otherValue(String name, Object value) {
    if (name.equals("leaseDuration")) {
      return Duration.ofMillis(500);
    } else if (name.equals("eraseAfter")) {
      return Duration.ofMinutes(1);
    } else if (value instanceof Duration time) {
      return time.plusMillis(1);
    } else if (value instanceof Double fraction) {
      return fraction / 2;
    } else if (value instanceof Number count) {
      return name.equals("maxFrameBytes") ? count.longValue() / 2 : count.longValue() * 2;
    }
    return value instanceof Boolean isOn ? !isOn : Durability.UNSAFE_NO_SYNC;
  }

  /** Give a new setting a key, unless it takes code, and then add it here. */
  @Test
  void noOtherSettingIsWithoutAKey() {
    Stream<String> builder =
        Arrays.stream(PaxosNode.Builder.class.getMethods())
            .filter(it -> it.getReturnType() == PaxosNode.Builder.class)
            .filter(it -> Arrays.stream(it.getParameterTypes()).noneMatch(Class::isInterface))
            .map(Method::getName);

    assertThat(builder)
        .containsOnly(
            "self",
            "cluster",
            "members",
            "joins",
            "joinsAs",
            "existing",
            "development",
            "skipCommands",
            "config",
            "settings",
            "feed");
    assertThat(accessorsOf(Tls.class))
        .extracting(Method::getName)
        .containsOnly("context", "names", "reload", "clock");
    assertThat(OperationsOptions.class.getRecordComponents())
        .extracting(RecordComponent::getName)
        .containsOnly("listen", "password", "data", "metrics", "allowsChanges", "tls");
  }

  @Test
  void setsTheTransportAndTheOperationsServer() throws IOException {
    Settings settings =
        Settings.of(
            Map.of(
                "LISTEN", "127.0.0.1:7001",
                "MIN_RECONNECT", "1s",
                "TLS_CERT_FILE", "a",
                "TLS_KEY_FILE", "b",
                "TLS_CA_CERT_FILE", "c",
                "TLS_RELOAD", "1m",
                "DATA", "d",
                "STATUS_LISTEN", "127.0.0.1:8081",
                "STATUS_PASSWORD", "correct horse battery\r\n",
                "STATUS_CHANGES", "yes"));

    NettyOptions transport = NettyOptions.defaults().with(settings);

    assertThat(transport.listen())
        .contains(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7001));
    assertThat(transport.maxReconnect()).hasSeconds(1);
    assertThat(transport.tls().map(Tls::reload)).contains(Duration.ofMinutes(1));
    assertThat(transport.tls().flatMap(Tls::keyFiles))
        .contains(KeyFiles.of(Path.of("a"), Path.of("b"), Path.of("c"), Secret.EMPTY));
    assertThat(OperationsOptions.from(settings))
        .contains(
            new OperationsOptions(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 8081),
                    Optional.of("correct horse battery\r\n"))
                .withData(Path.of("d"))
                .withChanges());
  }

  @Test
  void neverRunsWithoutTheTlsThatWasAskedFor() {
    Settings status = Settings.of(Map.of("status.listen", "127.0.0.1:0", "status.tls", "true"));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> NettyOptions.defaults().with(Settings.of(Map.of("tls.key-file", "b"))))
        .withMessageStartingWith("TLS requires all of");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> OperationsOptions.from(status))
        .withMessageStartingWith("status.tls requires");
  }

  @Test
  void startsANode() throws IOException {
    String members = Loopback.members(1).toString();
    Map<String, String> values = new HashMap<>(Map.of("id", "1", "cluster", "shop"));
    values.putAll(Map.of("data", scratch.toString(), "segment-bytes", "1m", "existing", "true"));
    values.put("members", members);

    assertThatIOException().isThrownBy(() -> start(values)).withMessageContaining("no log");
    values.put("join-as", members.substring(2));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> start(values))
        .withMessage("join-as: set id too, and leave out members");
    values.keySet().removeAll(List.of("members", "existing"));
    try (PaxosNode<?, ?> node = start(values)) {
      assertThat(node.details().identity().cluster()).hasToString("shop");
    }
  }

  private static PaxosNode<?, ?> start(Map<String, String> values) throws IOException {
    Settings settings = Settings.of(values);
    return PaxosNode.builder(new KvStateMachine(), new KvCodec())
        .settings(settings)
        .log(FileLog.from(settings))
        .transport(NettyTransport.create(NettyOptions.defaults().with(settings)))
        .start();
  }

  /** Returns the methods that have the name of a field. */
  private static List<Method> accessorsOf(Class<?> type) {
    List<String> fields = Arrays.stream(type.getDeclaredFields()).map(Field::getName).toList();
    return Arrays.stream(type.getMethods())
        .filter(it -> it.getParameterCount() == 0 && fields.contains(it.getName()))
        .toList();
  }

  @Test
  void suspectSilenceHasAKey() {
    assertThat(
            PaxosConfig.defaults()
                .with(Settings.of(Map.of("suspect-silence", false)))
                .suspectSilence())
        .contains(false);
  }
}
