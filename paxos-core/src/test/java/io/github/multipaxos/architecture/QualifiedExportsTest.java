package io.github.multipaxos.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Lists which modules see which internal packages of the core, so that a new one is a decision. */
class QualifiedExportsTest {

  private static final Pattern EXPORT = Pattern.compile("exports (\\S+) to ([^;]+);");

  private static final String ALLOWED =
      """
      collection: log
      concurrent: host log testkit transport.netty
      failure: client codec replica tables.rocksdb
      files: host log operations replica spring tables.rocksdb
      logging: client codec commit coordination host log operations replica spring tables.rocksdb testkit transport.netty
      node.apply: testkit
      node.base: host log operations replica spring testkit
      node.host: host operations spring testkit
      node.identity: host testkit transport.netty
      node.peers: host testkit transport.netty
      node.state: codec log operations testkit
      node.state.hash: testkit
      node.state.names: codec operations testkit
      node.state.skip: testkit
      port: client operations replica spring
      protocol: testkit
      protocol.epoch: testkit
      protocol.slots: log testkit
      protocol.step: testkit
      retry: client coordination replica
      task: client coordination replica testkit
      text.development: host operations replica spring
      text.unused: client host operations replica spring
      timing: client operations replica
      wrapper: client codec commit replica testkit
      """;

  @Test
  void areOnlyThoseThatWereDecidedOn() {
    String descriptor =
        Sources.read(Path.of("src/main/java/module-info.java"))
            .replace(MainClasses.ROOT + ".", "")
            .replaceAll("[\\s,]+", " ");

    assertThat(EXPORT.matcher(descriptor).results().map(it -> it.group(1) + ": " + it.group(2)))
        .as(
            "a feature of tables, clients or hosts belongs into its own module; change this list only"
                + " if the node itself must take part")
        .containsExactlyInAnyOrderElementsOf(ALLOWED.lines().toList());
  }
}
