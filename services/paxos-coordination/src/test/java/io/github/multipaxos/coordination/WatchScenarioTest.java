package io.github.multipaxos.coordination;

import static io.github.multipaxos.coordination.Site.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.Codec;
import io.github.multipaxos.coordination.Site.Mode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Watches of the configuration that are cut off, slow, or behind a snapshot. */
class WatchScenarioTest {

  /** Returns a map that a watch keeps equal to the configuration. */
  static Map<String, String> mirror(Config<String> config) {
    Map<String, String> seen = new ConcurrentHashMap<>();
    config.watch(
        "",
        (key, value) -> seen.compute(key, (any, old) -> value.map(Versioned::value).orElse(null)));
    return seen;
  }

  @ParameterizedTest
  @EnumSource
  void aWatchWhoseMemberCatchesUpBySnapshotLearnsOfDeletions(Mode mode) {
    try (Site site = Site.start(mode)) {
      Config<String> config = site.client(1).config(Codec.strings());
      config.put("gone", "1").join();
      config.put("same", "1").join();
      Coordination watcher = site.client(3);
      List<String> calls = new CopyOnWriteArrayList<>();
      watcher
          .config(Codec.strings())
          .watch(
              "",
              new ConfigListener<>() {
                @Override
                public void onChange(String key, Optional<Versioned<String>> value) {
                  calls.add(key + "=" + value.map(Versioned::value).orElse("none"));
                }

                @Override
                public void onLoaded() {
                  calls.add("loaded");
                }
              });
      eventually().until(() -> calls.contains("loaded"));

      site.isolate(3);
      site.cutOff(watcher);
      config.delete("gone").join();
      for (int round = 0; round < 3; round++) {
        config.put("new", "" + round).join();
        site.caughtUp(1).snapshot().join();
        site.caughtUp(2).snapshot().join();
      }
      if (mode == Mode.REMOTE) { // or the watch would resume on a member that has the events
        for (int id = 1; id <= 2; id++) {
          site.kill(id);
          site.start(id);
        }
      }
      site.heal();

      eventually()
          .untilAsserted(
              () ->
                  assertThat(calls)
                      .containsExactly(
                          "gone=1", "same=1", "loaded", "new=2", "same=1", "gone=none", "loaded"));
    }
  }

  @Test
  void aWatchLeavesAMemberThatIsCutOffWithoutLosingAChange() {
    try (Site site = Site.start(Mode.REMOTE)) {
      Config<String> config = site.client(1).config(Codec.strings());
      List<String> values = new CopyOnWriteArrayList<>();
      config.put("k", "0").join();
      site.client(3)
          .config(Codec.strings())
          .watch("k", (key, value) -> values.add(value.orElseThrow().value()));
      eventually().until(() -> values.size() == 1);

      site.isolate(3);
      List.of("1", "2", "3").forEach(value -> config.put("k", value).join());

      eventually().untilAsserted(() -> assertThat(values).containsExactly("0", "1", "2", "3"));
    }
  }

  @Tag("full")
  @ParameterizedTest
  @EnumSource
  void aListenerThatBlocksStopsNoWriteAndCatchesUp(Mode mode) {
    try (Site site = Site.start(mode)) {
      Config<String> config = site.client(1).config(Codec.strings());
      CompletableFuture<Void> resume = new CompletableFuture<>();
      List<String> keys = new CopyOnWriteArrayList<>();
      config.put("first", "").join();
      config.watch(
          "",
          (key, value) -> {
            keys.add(key);
            if (keys.size() > 1) {
              resume.join();
            }
          });
      eventually().until(() -> keys.size() == 1);

      String large = "x".repeat(200_000);
      try {
        IntStream.range(0, 180).forEach(i -> config.put("large", large).join());
        config.put("last", "").join();
      } finally {
        resume.complete(null);
      }

      eventually().until(() -> keys.contains("last"));
      assertThat(keys).hasSizeLessThan(150).endsWith("first", "large", "last");
    }
  }

  @Test
  void aWatchOfManyPagesMissesAndRepeatsNoChange() {
    try (Site site = Site.start(Mode.REMOTE)) {
      Config<String> config = site.client(1).config(Codec.strings());
      String large = "x".repeat(200_000);
      IntStream.range(0, 20).forEach(i -> config.put("k" + i, large).join());
      Map<String, Long> versions = new ConcurrentHashMap<>();
      List<String> repeated = new CopyOnWriteArrayList<>();

      site.client(2)
          .config(Codec.strings())
          .watch(
              "k",
              (key, value) -> {
                Long before = versions.put(key, value.orElseThrow().version());
                if (before != null && before >= value.orElseThrow().version()) {
                  repeated.add(key);
                }
              });
      Map<String, Long> written = new ConcurrentHashMap<>();
      for (int i = 0; i < 20 || versions.isEmpty(); i++) {
        String key = "k" + (19 - i % 20);
        written.put(key, config.put(key, large).join());
      }

      eventually().until(() -> versions.equals(written));
      assertThat(repeated).isEmpty();
      assertThat(config.list("k").join()).hasSize(20);
    }
  }
}
