package io.github.multipaxos.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Moment;
import io.github.multipaxos.codec.Masked;
import io.github.multipaxos.replica.TableMachine;
import io.github.multipaxos.table.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status quotes no command and no exception to the read password (rule SV13). */
class StaffStatusTest {
  private static final String SECRET = "hunter2";
  private static final String NAMED = "Key \\(\\d+ bytes\\)";
  private static final String FULL = "for-the-operators";
  private static final String READ = "for-support-staff";

  @TempDir Path data;

  record Key(@Masked String secret) {}

  record State(Table<Long, Key> keys) {}

  static final class Broken extends TableMachine<State, Key, Long> {
    @Override
    public Long apply(Key key, Moment at) {
      throw new NoClassDefFoundError("for " + key);
    }
  }

  private RowMember<Key, Long> start(Map<String, Object> more) throws IOException {
    Map<String, Object> settings = new HashMap<>(more);
    settings.putAll(Map.of("status.password", FULL, "status.read-password", READ));
    settings.put("development", true);
    return new RowMember<>(new Broken(), data, settings);
  }

  private static String get(RowMember<?, ?> member, String path, String password)
      throws IOException {
    return member.http("GET " + path, "Authorization: Bearer " + password);
  }

  private static void assertOnlyOperatorsSee(RowMember<?, ?> member, List<String> paths)
      throws IOException {
    for (String path : paths) {
      assertThat(get(member, path, FULL)).as(path).contains(SECRET);
      assertThat(get(member, path, READ))
          .as(path)
          .doesNotContain(SECRET)
          .containsAnyOf("not shown with the read password", "cannot read now (STOPPED)");
    }
  }

  @Test
  void neitherAStopNorASkipShowsTheCommand() throws IOException {
    String skip;
    try (var member = start(Map.of())) {
      CompletableFuture<Long> result =
          member.replica.propose(new Key(SECRET), Duration.ofMinutes(1));
      assertThat(result).failsWithin(Duration.ofMinutes(1));
      for (String group : List.of("", "/groups/main")) {
        assertOnlyOperatorsSee(
            member,
            Stream.of("/status", "/status.txt", "/live", "/ready", "/tables/keys/rows")
                .map(it -> group + it)
                .toList());
      }
      assertOnlyOperatorsSee(member, List.of("/groups"));
      String reason = member.replica.node().details().failure().orElseThrow();
      Matcher advice = Pattern.compile("skip-commands=([\\w-]+)").matcher(reason);
      assertThat(advice.find()).as(reason).isTrue();
      skip = advice.group(1);
    }
    try (var member = start(Map.of("skip-commands", skip))) {
      for (String path : List.of("/status", "/status.txt")) {
        assertThat(get(member, path, FULL)).containsPattern(NAMED).doesNotContain(SECRET);
        assertThat(get(member, path, READ))
            .doesNotContainPattern(NAMED)
            .contains("not shown with the read password");
      }
    }
  }
}
