package io.github.multipaxos.playground;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mozilla.javascript.Context;
import org.mozilla.javascript.Function;
import org.mozilla.javascript.ScriptableObject;

/**
 * Checks that the protocol behaves alike on the JVM and in browsers: the same random schedules lead
 * to the same messages, records and decisions. A class library that differs in one method would be
 * enough to make acceptors forget their votes.
 */
@Tag("full")
class CompiledProtocolTest {

  private static final Path PAGE =
      Path.of(System.getProperty("playground.page", "target/playground"));
  private static final int SEEDS = 5;
  private static final int STEPS = 60;

  /** Every browser has these two methods, but Rhino lacks them. */
  private static final String LONGS =
      """
      DataView.prototype.setBigInt64 = function (at, value, little) {
        this.setUint32(at + (little ? 4 : 0), Number(BigInt.asUintN(32, value >> 32n)), little);
        this.setUint32(at + (little ? 0 : 4), Number(BigInt.asUintN(32, value)), little);
      };
      DataView.prototype.getBigInt64 = function (at, little) {
        var high = BigInt(this.getInt32(at + (little ? 4 : 0), little));
        return high << 32n | BigInt(this.getUint32(at + (little ? 0 : 4), little));
      };
      """;

  private Context context;
  private ScriptableObject scope;
  private ScriptableObject exports;

  @BeforeEach
  void load() throws IOException {
    context = Context.enter();
    context.setLanguageVersion(Context.VERSION_ES6);
    scope = context.initStandardObjects();
    exports = (ScriptableObject) context.newObject(scope);
    scope.put("exports", scope, exports);
    context.evaluateString(scope, LONGS, "longs.js", 1, null);
    String script = Files.readString(PAGE.resolve("paxos.js"));
    context.evaluateString(scope, script, "paxos.js", 1, null);
  }

  @AfterEach
  void leave() {
    Context.exit();
  }

  private String call(String name, Object... arguments) {
    Function function = (Function) exports.get(name, exports);
    return Context.toString(function.call(context, scope, exports, arguments));
  }

  @Test
  void doesTheSameAsOnTheJvm() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(call("hash", seed, STEPS))
          .as("seed %s", seed)
          .isEqualTo(Playground.hash(seed, STEPS));
    }
  }

  /**
   * In TeaVM 0.16.0, clearing a view of a {@code TreeMap} removes entries outside of the view. A
   * read that waits for a later index was lost in this scenario.
   */
  @Test
  void keepsTheReadsThatWaitForALaterIndex() throws IOException {
    String scenario =
        Files.readString(
            Path.of(
                "../../testing/paxos-testkit/src/test/resources/scenarios/reads/share-a-round.txt"));

    assertThat(call("play", scenario)).isEqualTo(scenario);
  }
}
