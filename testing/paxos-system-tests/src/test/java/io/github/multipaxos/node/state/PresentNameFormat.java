package io.github.multipaxos.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.codec.CborSnapshots;
import io.github.multipaxos.codec.StoredName;
import io.github.multipaxos.node.state.names.StateNames;
import io.github.multipaxos.node.state.names.TypeGraph;
import io.github.multipaxos.system.formats.Format;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The names that a snapshot has beside those of its release. */
public final class PresentNameFormat {

  private PresentNameFormat() {}

  record Job(@StoredName("customer") String tenant) {}

  record Jobs(List<Job> all) {}

  public static List<Format> all() {
    return List.of(
        new Format("present-names")
            .example("names", PresentNameFormat::write, PresentNameFormat::read));
  }

  private static byte[] write() {
    SnapshotContext context = SnapshotContext.ofCapture(false);
    var _ = context.around(() -> CborSnapshots.of(Jobs.class).capture(new Jobs(List.of())));
    return String.join("\n", StateNames.withPresentNames(Set.of(), context.parts()))
        .getBytes(UTF_8);
  }

  private static void read(byte[] bytes) {
    List<String> facts = new String(bytes, UTF_8).lines().map(it -> it.substring(2)).toList();

    assertThat(new TypeGraph(facts).presentNames())
        .isEqualTo(Map.of("Job", Map.of("customer", "tenant")));
  }
}
