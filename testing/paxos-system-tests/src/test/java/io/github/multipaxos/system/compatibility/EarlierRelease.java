package io.github.multipaxos.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the servers of an earlier release, which {@code .ci/upgrade-from} builds. */
public final class EarlierRelease {

  /** The system property that names their directory. Upgrades are tested only if it is set. */
  public static final String PROPERTY = "earlier.release";

  /** What the status says of a cluster that the earlier release has finalized. */
  public static final String FINALIZED = "uses level 14 ";

  /** What it says of one that the earlier release has founded with {@code upgrade-delay=0}. */
  public static final String NOT_FINALIZED = "uses level 1 ";

  private EarlierRelease() {}

  /**
   * Checks the status of an upgraded member of a cluster that was not finalized. It waits, unless a
   * member of this release has led, which an election on a busy machine can cause at any time.
   */
  public static void assertWaitsOrIsRaised(String status) {
    if (!status.contains(FINALIZED)) {
      assertThat(status).contains("is not ready", "paxos members upgrade");
    }
  }

  /**
   * Compiles programs of these tests for the earlier release, with their upgrade steps undone.
   *
   * @return the class path on which they run
   */
  public static String compile(Path directory, Class<?>... programs) throws IOException {
    Path classes = Files.createDirectory(directory.resolve("earlier-classes"));
    List<String> arguments = new ArrayList<>(List.of("-cp", jar("kv-server").toString()));
    for (Class<?> program : programs) {
      String source =
          Files.readString(Path.of("src/test/java", program.getName().replace('.', '/') + ".java"))
              .replace("NodeDetails", "NodeStatus")
              .replace("PaxosNode::details", "PaxosNode::status")
              .replaceAll("import .*CallOptions;", "")
              .replaceAll(
                  "(new \\w+\\([^()]*\\)),\\s*CallOptions.defaults\\(\\).withKey\\((.*\\))\\)\\)",
                  "$2, $1)");
      Path copy = classes.resolve(program.getSimpleName() + ".java");
      arguments.add(Files.writeString(copy, source).toString());
    }
    var _ = FrozenPrograms.compile(arguments, classes);
    return jar("kv-server") + File.pathSeparator + classes;
  }

  /** Returns the jar of a server, such as {@code kv-server}. */
  public static Path jar(String server) {
    return Path.of(System.getProperty(PROPERTY), server + ".jar");
  }
}
