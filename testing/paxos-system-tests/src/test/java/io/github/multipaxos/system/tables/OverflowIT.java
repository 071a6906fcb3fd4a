package io.github.multipaxos.system.tables;

import static io.github.multipaxos.system.tables.Depot.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.system.tables.Depot.Op;
import io.github.multipaxos.system.tables.Depot.Request;
import io.github.multipaxos.testkit.process.Child;
import io.github.multipaxos.testkit.process.Jvm;
import io.github.multipaxos.transport.netty.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Overflows the stacks of new JVMs (rule BD2). */
@Tag("full")
class OverflowIT {

  @TempDir private Path directory;

  @Test
  void survivesAnOverflowAtEveryDepthOfAFirstUse() throws IOException {
    Jvm jvm =
        Jvm.small(96)
            .add("-Xss256k", "-XX:MaxJavaStackTraceDepth=40")
            .main(Dives.class)
            .add("id=1", "members=" + Loopback.members(1), "data=" + directory.resolve("data"))
            .add("segment-bytes=1MiB", "durability=UNSAFE_NO_SYNC");
    try (Child child = jvm.start(directory.resolve("output"))) {
      assertThat(child.awaitExit()).as(child::output).isZero();
      assertThat(child.output()).doesNotContain("NoClassDefFoundError", "omitted=");
    }
  }

  /**
   * A larger stack stands in for compiled code. Each frame of the recursion has about 100 bytes.
   */
  @Test
  void replaysAColdFailureAndAWarmSuccessAsTheRunbookSays() throws IOException {
    Request deep = Op.RECURSE.of(60_000);
    try (var cluster = new DepotCluster(directory)) {
      for (var member : cluster.members) {
        member.options.add("-XX:CompileCommand=exclude,*Depot.recurse");
        member.settings.add("tables.stack=3MiB");
      }
      cluster.restart();
      assertThat(outcome(cluster.client().exec(deep))).startsWith("APPLY_FAILED");
      String name =
          "fail-calls="
              + cluster.member(1).awaitOutput("(?<=tables.stack, and is undone name=)\\S+");
      for (var warm : List.of(cluster.member(1), cluster.member(2))) {
        warm.settings.addAll(List.of("tables.stack=12MiB", name));
        warm.restart();
      }

      var _ = outcome(cluster.client().exec(deep)); // It depends on the member that answers.
      var cold = cluster.member(3);
      cold.awaitOutput("the state of node 3 .*differs");
      cold.process.awaitExit();

      cold.settings.add("tables.stack=12MiB");
      cold.launch();
      cold.awaitOutput("the replay of the log gives another state|the state of node 3 .*differs");

      cold.settings.add(name);
      cold.restart();
      cluster.erase();
      cold.settings.removeAll(List.of("tables.stack=12MiB", name));
      cold.restart();
      assertThat(cluster.exec(Op.COUNT.of(0))).isOne();
      cluster.assertAllRun();
    }
  }
}
