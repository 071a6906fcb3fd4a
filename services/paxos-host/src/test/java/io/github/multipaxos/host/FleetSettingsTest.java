package io.github.multipaxos.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.Codec;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.host.options.Fleet;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FleetSettingsTest {

  @TempDir private Path root;

  /** An empty value leaves the key out. */
  private static Settings settings(String... pairs) {
    Map<String, String> values = new HashMap<>();
    values.putAll(
        Map.of("fleet.address", "kv-{}.kv:7001", "fleet.self", "kv-2", "fleet.size", "3"));
    for (int i = 0; i < pairs.length; i += 2) {
      values.put(pairs[i], pairs[i + 1]);
    }
    values.values().removeIf(String::isEmpty);
    return Settings.of(values);
  }

  @ParameterizedTest
  @CsvSource({
    "kv-{}.kv:7001, kv-2, 3=kv-2.kv:7001",
    "kv-{}.kv:7001, KV-2.kv.shop.svc, 3=kv-2.kv:7001",
    "a-1-{}.kv:7001, a-1-10, 11=a-1-10.kv:7001",
    "bank{}.example:7001, bank1, 2=bank1.example:7001",
    "127.0.0.1:700{}, 0, 1=127.0.0.1:7000",
    "127.0.0.1:700{}, any-1, 2=127.0.0.1:7001",
    "kv-{}.kv.copy.svc:7001, kv-2.kv.shop.svc.cluster.local., 3=kv-2.kv.copy.svc:7001",
    "kv-{}.kv:7001, kv-02, 3=kv-2.kv:7001",
    "kv-{}.kv:7001, 2.kv, 3=kv-2.kv:7001",
    "kv-{}.kv:7001, kv-2:7001, 3=kv-2.kv:7001",
    "kv-{}-0.kv:7001, kv-2-0, 3=kv-2-0.kv:7001",
    "kv-{}-0.kv:7001, KV-12-0.kv.shop.svc, 13=kv-12-0.kv:7001",
    "kv-{}-0.kv:7001, 2, 3=kv-2-0.kv:7001",
    "kv-{}-az-1:7001, kv-2-az-1, 3=kv-2-az-1:7001",
    "kv-{}-eu1:7001, kv-2-eu1, 3=kv-2-eu1:7001",
    "kv-{}-peer.shop:7001, kv-2-peer, 3=kv-2-peer.shop:7001",
    "kv-{}-peer.shop:7001, kv-2, 3=kv-2-peer.shop:7001",
    "kv-{}-{}.kv:7001, kv-2-2, 3=kv-2-2.kv:7001",
    "kv-{}.zone{}:700{}, kv-2, 3=kv-2.zone2:7002",
    "kv-0.zone{}.example:7001, kv-0.zone2, 3=kv-0.zone2.example:7001",
    "kv.zone{}.example:7001, kv-2, 3=kv.zone2.example:7001",
    "node0{}.dc1:7001, node02.dc1, 3=node02.dc1:7001",
    "node-1:700{}, node-1, 2=node-1:7001",
    "node-1:700{}, node-1:7002, 3=node-1:7002",
    "1{}.kv:7001, 12, 13=112.kv:7001",
    "127.0.0.1{}:7001, 127.0.0.12, 3=127.0.0.12:7001",
    "[fd00::1{}]:7001, FD00::12, 3=fd00::12:7001",
    "[fd00::1{}]:7001, [fd00::12]:7001, 3=fd00::12:7001"
  })
  void findsItsOwnAddress(String address, String self, String member) throws IOException {
    assertThat(new Fleet(settings("fleet.address", address, "fleet.self", self)).self())
        .hasToString(member);
  }

  @ParameterizedTest
  @CsvSource({
    "kv-{}-0.kv:7001, kv-2-1",
    "kv-{}-az-1:7001, KV-2-az-2",
    "kv-{}-{}.kv:7001, kv-2-1",
    "kv-0.zone{}.example:7001, kv-0",
    "node0{}.dc1:7001, node2",
    "127.0.0.1{}:7001, 127.0.0.22",
    "127.0.0.1:700{}, 127.0.0.1",
    "kv-{}.kv:7001, 10.0.0.2"
  })
  void refusesANameWhoseNumberIsNotTheOrdinal(String address, String self) {
    assertThatThrownBy(() -> new Fleet(settings("fleet.address", address, "fleet.self", self)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("fleet.self: the name does not fit the address " + address);
  }

  @ParameterizedTest
  @CsvSource({
    "fleet.address, '', a fleet needs fleet.address",
    "fleet.address, kv-0.kv:7001, with {} for the ordinal",
    "fleet.address, kv-{}.kv, fleet.address: ",
    "fleet.self, '', a fleet needs fleet.self",
    "fleet.self, kv-7d9f8b6c5-x2x4z, the name of a pod of a stateful set",
    "fleet.self, $(POD_NAME), unresolved placeholder",
    "fleet.self, kv-7d9f8b6c5-x2x44, does not fit the address",
    "fleet.self, other-2, does not fit the address",
    "fleet.self, kv-9999, expected an ordinal below 9999",
    "fleet.size, '', or set fleet.size-file",
    "fleet.size, 0, fleet.size: ",
    "fleet.size, 16, fleet.size: ",
    "fleet.size-file, size, remove one of them",
    "id, 3, id contradicts fleet.address",
    "existing, true, a fleet finds its own members",
    "groups.a.generation, 1, a fleet finds its own members"
  })
  void refusesABadSetting(String key, String value, String message) {
    assertThatThrownBy(() -> new Fleet(settings(key, value)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"5\r\n", "\uFEFF 5 ", "\"5\""})
  void followsTheSizeFileAndKeepsTheSizeIfThatGoesBad(String text) throws IOException {
    Path file = Files.writeString(root.resolve("size"), "3");
    Settings settings = settings("fleet.size", "", "fleet.size-file", file.toString());
    Fleet fleet = new Fleet(settings);

    Files.writeString(file, text);
    fleet.refresh();
    assertThat(fleet.size()).isEqualTo(5);

    Files.writeString(file, "secret");
    fleet.refresh();
    assertThat(fleet.size()).isEqualTo(5);
    assertThat(fleet.problem().orElseThrow()).contains(file.toString()).doesNotContain("secret");
    assertThatThrownBy(() -> new Fleet(settings)).hasMessageContaining("the number of hosts");
  }

  @Test
  void isNoSettingOfALoneNode() {
    Total machine = new Total(new CompletableFuture<>());

    assertThatThrownBy(PaxosNode.builder(machine, Codec.longs()).settings(settings())::start)
        .hasMessageContaining("needs a host");
  }
}
