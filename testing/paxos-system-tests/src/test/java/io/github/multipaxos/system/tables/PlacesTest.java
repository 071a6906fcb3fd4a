package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.OutcomeUnknownException;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.text.Settings;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A {@code TableMachine} in a fleet, and as a further group of a host. */
class PlacesTest {

  private final List<Replica<Sums.State, Long, Long>> fleet = new ArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void stopFleet() {
    fleet.forEach(Replica::close);
    fleet.clear();
  }

  @Test
  @Tag("full")
  void aFleetSurvivesAnExceptionAndRestartsFromSnapshotsAndLogs() throws Exception {
    String address = Loopback.fleetAddress(3);
    startFleet(address, true);
    assertThat(fleet.get(0).client().exec(1L).join()).isOne();
    assertOverflows(fleet.get(1));
    fleet.get(1).node().snapshot().get();
    assertThat(fleet.get(2).client().exec(2L).join()).isEqualTo(3);

    stopFleet();
    startFleet(address, false);

    for (var replica : fleet) {
      assertThat(numbersOf(replica)).containsExactly(1L, 2L);
    }
  }

  private void startFleet(String address, boolean isNew) throws Exception {
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      Path data = Files.createDirectories(directory.resolve("host-" + ordinal));
      Files.writeString(data.resolve(".volume"), "");
      Map<String, Object> place =
          Map.of(
              "fleet.address", address,
              "fleet.self", ordinal,
              "fleet.size", 3,
              "bootstrap", isNew,
              "data", data);
      fleet.add(Replica.start(new Sums(), settings(place)));
    }
    for (var replica : fleet) {
      replica.whenReady().get();
    }
  }

  @Test
  void aFurtherGroupHasTablesOfItsOwn() throws Exception {
    String members = Loopback.members(1).toString();
    try (PaxosHost host = startHost(members);
        var main = Replica.builder(new Sums()).node(host.main()).start();
        var other = Replica.builder(new Sums()).node(host.group("other")).start()) {
      host.whenReady().get();
      main.propose(10L).join();
      other.propose(1L).join();
      other.node().snapshot().get();
      assertOverflows(other);
      assertThat(other.propose(2L).join()).isEqualTo(3);
    }

    try (PaxosHost host = startHost(members);
        var main = Replica.builder(new Sums()).node(host.main()).start();
        var other = Replica.builder(new Sums()).node(host.group("other")).start()) {
      host.whenReady().get();
      assertThat(numbersOf(main)).containsExactly(10L);
      assertThat(numbersOf(other)).containsExactly(1L, 2L);
    }
  }

  private PaxosHost startHost(String members) throws IOException {
    Settings settings = settings(Map.of("id", 1, "members", members, "data", directory));
    return PaxosHost.builder().cluster("shop").settings(settings).start();
  }

  private static Settings settings(Map<String, Object> place) {
    Map<String, Object> all = new HashMap<>(place);
    all.putAll(
        Map.of("segment-bytes", "64KiB", "operation-timeout", "1m", "max-reconnect", "50ms"));
    return Settings.of(all);
  }

  private static void assertOverflows(Replica<Sums.State, Long, Long> replica) {
    assertThatThrownBy(() -> replica.client().exec(Long.MAX_VALUE).join())
        .cause()
        .isInstanceOfSatisfying(
            OutcomeUnknownException.class,
            it -> assertThat(it.code()).isEqualTo(ErrorCodes.APPLY_FAILED));
  }

  private static List<Long> numbersOf(Replica<Sums.State, Long, Long> replica) {
    return List.copyOf(replica.read(Sums.State::numbers).join().values());
  }
}
