package io.github.multipaxos.spring.boot;

import io.github.multipaxos.Consistency;
import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.Moment;
import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.StateMachine;
import io.github.multipaxos.client.Service;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.logging.AsyncLogger;
import io.github.multipaxos.node.host.NoPeers;
import io.github.multipaxos.text.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.FileSystemUtils;

/**
 * Gives an application context a cluster of its own: one member without a port, in a directory that
 * is deleted with the context.
 */
final class TestMember implements AutoCloseable {

  /** The letters of the keys that place a node in a deployment, with their short forms. */
  private static final Set<String> IGNORED =
      Stream.concat(Settings.keys().stream(), PaxosProperties.OWN_KEYS.stream())
          .filter(
              key ->
                  key.matches(
                      "id|members|join.*|existing|bootstrap|development|generation|lost|data|listen|servers|trusted-network"
                          + "|(fleet|tls|status|serve)\\..*|(client\\.)?(user|password.*|ssl-bundle)"))
          .flatMap(key -> Stream.of(key, key.replaceFirst("^serve\\.(?=max|idle)", "")))
          .map(key -> key.replaceAll("[.-]", ""))
          .collect(Collectors.toUnmodifiableSet());

  private final Path directory;

  TestMember() throws IOException {
    directory = Files.createTempDirectory("paxos-test-member-");
  }

  static void requireTest(ConfigurableListableBeanFactory beans) {
    // A deployment that inherits the property would acknowledge commands, and then delete them.
    if (!ClassUtils.isPresent(
        "org.springframework.test.context.TestContext", beans.getBeanClassLoader())) {
      throw new IllegalStateException(
          "paxos.test-member deletes all data at the end, and spring-test is not on the class path;"
              + " set the property only in tests");
    }
    if (beans.getBeanNamesForType(Service.class).length > 0
        && beans.getBeanNamesForType(StateMachine.class).length == 0) {
      throw new IllegalStateException(
          "paxos.test-member runs the service in this application; add its ServiceMachine as a bean"
              + " of the test");
    }
  }

  /** Returns whether a property has no effect, given the letters and digits of its key. */
  static boolean ignores(String letters) {
    String key = letters.replaceFirst("[0-9]+$", "");
    return IGNORED.contains(key)
        || key.matches("groups.+(data|members|join|existing|generation|lost)");
  }

  void place(PaxosNode.Builder<?, ?> node, Settings given) {
    Settings settings = placed(given);
    isolate(node.settings(settings).log(FileLog.from(settings)));
  }

  Settings placed(Settings given) {
    AsyncLogger.of(TestMember.class)
        .info("starts a member for a test or a training run directory={}", directory);
    return given.or(
        Settings.of(
            Map.of("id", 1, "members", "1=localhost:1", "data", directory, "segment-bytes", "1m")));
  }

  static void isolate(PaxosNode.Builder<?, ?> node) {
    node.transport(new NoPeers());
  }

  /** Lets a test see the newest commands, also if the application turns upgrades off. */
  static void upgrade(PaxosNode<?, ?> node) {
    try {
      node.whenReady().join();
      node.changeMembers(MembershipEdit::upgrade).join();
      // The version of commands changes when the new configuration has been applied.
      node.read(Consistency.LINEARIZABLE, Moment::slot, Duration.ofMinutes(1)).join();
    } catch (RuntimeException e) {
      node.close();
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    FileSystemUtils.deleteRecursively(directory);
  }
}
