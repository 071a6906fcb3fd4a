package io.github.multipaxos.system.kubernetes;

import static io.github.multipaxos.system.kubernetes.ControlPlane.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.kubernetes.Programs.Result;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Operates the seats service and the coordination server with the chart. */
@EnabledIfSystemProperty(named = Programs.DIRECTORY, matches = ".+")
class ChartLocksIT extends Procedures {

  private static final String SEATS = "--values=" + Programs.CHART.resolve("examples/seats.yaml");

  /** Every pod that starts or stops waits this long. {@link ChartKvIT} tests the default. */
  private static final Duration NAME_CACHE = Duration.ofSeconds(10);

  private static final String NAMES = "--set=nameCacheSeconds=" + NAME_CACHE.toSeconds();

  ChartLocksIT() {
    super(NAME_CACHE);
  }

  @Test
  void keepsItsSeatsAndLocksWhileItChanges() {
    install(SEATS, NAMES);

    change(new SeatsClient(), "image=seats:disk,env.PAXOS_TABLES_STORE=disk");

    Waits.until("tables on disk", () -> text(release.status(4), "/state/store").equals("disk"));
  }

  @Test
  void keepsItsSeatsAndLocksWhileVolumesAreLost() throws Exception {
    install(SEATS, NAMES);

    loseVolumes(new SeatsClient(), "/data/paxos", SEATS, NAMES);
  }

  @Test
  void runsTheCoordinationServer() throws Exception {
    install("--set=program=coordination-server,nameCacheSeconds=0");
    release.awaitVoters(3);
    Waits.until("a write", () -> paxos(0, "config put colour green").code() == 0);

    release.deleteClaims(0);
    release.awaitVoters(3);

    Waits.until("a read", () -> paxos(0, "config get colour").output().contains("green"));
  }

  private Result paxos(int ordinal, String arguments) throws IOException {
    String server = "kv-%d.kv.%s.svc:7101".formatted(ordinal, release.namespace());
    Result result = release.pod(ordinal).exec("paxos " + arguments + " --servers=" + server);
    assertThat(result.code()).as(result.output()).isIn(0, 69, 76); // no quorum yet, or unknown
    return result;
  }
}
