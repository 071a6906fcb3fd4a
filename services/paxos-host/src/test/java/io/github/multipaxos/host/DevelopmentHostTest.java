package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.multipaxos.Codec;
import io.github.multipaxos.Consistency;
import io.github.multipaxos.Moment;
import io.github.multipaxos.NodeWarning;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.text.Settings;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks rule RL12 on a host, in virtual time. */
class DevelopmentHostTest {

  private static final List<String> GROUPS = List.of("main", "orders");

  private VirtualHosts hosts;
  private boolean isDevelopment = true;
  private int factor = 1;
  private int version = 1;

  /** Adds each command times the factor, and returns the command version of its slot. */
  private final class Edited implements StateMachine<Long, Long> {
    private long total;

    @Override
    public Long apply(Long command, Moment at) {
      total += Math.multiplyExact(factor, command);
      return command == 0 ? at.commandVersion() : total;
    }

    @Override
    public int newestCommandVersion() {
      return version;
    }

    @Override
    public Snapshot snapshot() {
      long copy = total;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      total = new DataInputStream(in).readLong();
    }
  }

  @BeforeEach
  void createHosts(@TempDir Path root) {
    hosts =
        new VirtualHosts(root, 1) {
          @Override
          void permit(int id) throws IOException {
            if (!isDevelopment) {
              super.permit(id);
            }
          }

          @Override
          Settings settings(int id, String... more) {
            if (!isDevelopment) {
              return super.settings(id, more);
            }
            Map<String, Object> values =
                new HashMap<>(Map.of("development", true, "cluster", "shop", "data", data(id)));
            values.put("segment-bytes", "64k");
            for (String setting : more) {
              values.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
            }
            return Settings.of(values);
          }

          @Override
          PaxosNode<Long, Long> add(int id, String group) throws IOException {
            PaxosNode.Builder<Long, Long> node = PaxosNode.builder(new Edited(), Codec.longs());
            host(id).group(group).accept(node);
            return node.start();
          }
        };
  }

  @AfterEach
  void closeHosts() {
    hosts.close();
  }

  @Test
  void keepsTheEffectOfOldCommandsInAllGroupsAfterAStop() throws IOException {
    hosts.found("main orders");
    GROUPS.forEach(it -> hosts.plus(1, it, 5));

    factor = 100;
    hosts.found("main orders added");

    assertThat(GROUPS).allSatisfy(it -> assertThat(hosts.plus(1, it, 1)).isEqualTo(105));
    assertThat(hosts.plus(1, "added", 1)).isEqualTo(100);
    assertThat(hosts.host(1).warnings()).isEmpty();
  }

  @Test
  void takesNoSnapshotAtAStopWithoutTheSetting() throws IOException {
    isDevelopment = false;
    hosts.found("main", "close-timeout=3s").plus(1, "main", 5);

    hosts.found("main");

    assertThat(hosts.node(1, "main").details().snapshotSlot()).isZero();
    assertThat(hosts.node(1, "main").warnings()).isEmpty();
  }

  @Test
  void activatesTheNewestVersionBeforeTheFirstCommandOfEachStart() throws IOException {
    for (version = 2; version <= 4; version++) {
      hosts.start(1, "main orders", "upgrade-delay=0");

      var first = GROUPS.stream().map(it -> hosts.node(1, it).propose(0L)).toList();

      assertThat(first).allSatisfy(it -> assertThat(hosts.join(it)).isEqualTo(version));
      if (version == 3) {
        hosts.crash(1);
      }
    }
  }

  @Test
  void refusesALowerVersionAndKeepsTheData() throws IOException {
    version = 2;
    hosts.found("main").plus(1, "main", 5);

    version = 1;
    assertThatIOException()
        .isThrownBy(() -> hosts.start(1, "main"))
        .withMessageContaining("raise newestCommandVersion() again, or delete the data directory");

    version = 2;
    assertThat(hosts.found("main").plus(1, "main", 1)).isEqualTo(6);
  }

  @Test
  void namesTheRemedyIfEditedCodeFailsOnAnOldCommandAfterAKill() throws IOException {
    hosts.found("main").plus(1, "main", Long.MAX_VALUE / 2);
    hosts.crash(1);

    factor = 3;
    hosts.start(1, "main");
    PaxosNode<Long, Long> node = hosts.node(1, "main");
    hosts.until(() -> node.details().failure().isPresent());

    assertThat(node.details().failure().orElseThrow()).contains("delete the data directory");
    factor = 1;
    assertThat(hosts.found("main").plus(1, "main", 1)).isEqualTo(Long.MAX_VALUE / 2 + 1);
  }

  @Test
  void alwaysWarnsAndStaysReady() throws IOException {
    PaxosNode<Long, Long> node = hosts.found("main").node(1, "main");

    hosts.driver.advance(Duration.ofSeconds(30));

    assertThat(hosts.join(node.read(Consistency.LINEARIZABLE, Moment::slot))).isPositive();
    assertThat(node.details().health().isReady()).isTrue();
    assertThat(node.details().warnings())
        .singleElement()
        .matches(it -> it.code().equals(NodeWarning.OPTIONS))
        .matches(it -> it.message().contains("development=true"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"main", "orders"})
  void refusesADirectoryThatWasFoundedWithoutTheSetting(String group) throws IOException {
    isDevelopment = false;
    hosts.found(group).plus(1, group, 5);

    isDevelopment = true;
    assertThatIOException()
        .isThrownBy(() -> hosts.start(1, ""))
        .withMessageContaining("was founded without development=true");

    isDevelopment = false;
    assertThat(hosts.found(group).plus(1, group, 1)).isEqualTo(6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"main", "orders"})
  void runsItsDirectoryOnlyWithTheSetting(String group) throws IOException {
    hosts.found(group).plus(1, group, 5);

    isDevelopment = false;
    assertThatIOException()
        .isThrownBy(() -> hosts.start(1, group))
        .withMessageContaining("was founded with development=true");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> hosts.start(1, group, "cluster=_development.shop"))
        .withMessageContaining("is reserved for development=true");

    isDevelopment = true;
    assertThat(hosts.found(group).plus(1, group, 1)).isEqualTo(6);
  }

  @Test
  void addsAGroupBeforeItHasRecordedItsMembers() throws IOException {
    hosts.found("main").lose(1, "host/founders");

    hosts.start(1, "orders");

    assertThat(hosts.node(1, "orders").details().identity().incarnation()).isNotZero();
  }

  @Test
  void letsNoMemberJoin() throws IOException {
    hosts.found("main orders");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> hosts.host(1).changeMembers(to -> to.add(2, "host-2:7001")))
        .withMessageContaining("no member may join");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> hosts.node(1, "main").changeMembers(to -> to.addWitness(2, "host-2:7001")))
        .withMessageContaining("no member may join");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id=1",
        "members=1=127.0.0.1:7001",
        "join=true",
        "join-as=127.0.0.1:7001",
        "listen=127.0.0.1",
        "fleet.size=3",
        "groups.orders.members=1=127.0.0.1:7001",
        "serve.listen=0.0.0.0:7101",
        "status.listen=0.0.0.0:8081"
      })
  void refusesTheSettingsOfADeploymentBeforeItWrites(String setting) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> hosts.start(1, "main", setting))
        .withMessageStartingWith(setting.split("=", 2)[0])
        .withMessageContaining("In production, remove development");

    assertThat(hosts.data(1)).doesNotExist();
  }

  @Test
  void refusesTheSettingForOneGroupOfAnOrdinaryHost() throws IOException {
    isDevelopment = false;
    PaxosNode.Builder<Long, Long> node = PaxosNode.builder(new Edited(), Codec.longs());
    hosts.start(1, "").main().accept(node);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> node.development().start())
        .withMessageContaining("give that setting to the host");
  }
}
