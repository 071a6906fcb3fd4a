package io.github.multipaxos.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;

/** State machines that a test has written as source code, compiled in one call of the compiler. */
final class CompiledReleases implements AutoCloseable {

  private static final String IMPORTS =
      """
      import io.github.multipaxos.*;
      import io.github.multipaxos.codec.*;
      import io.github.multipaxos.replica.*;
      import io.github.multipaxos.request.*;
      import io.github.multipaxos.table.*;
      import io.github.multipaxos.table.index.*;
      import java.util.*;
      import org.jspecify.annotations.Nullable;
      """;

  private final URLClassLoader loader;

  /** Compiles classes by their names. Each source calls its public class {@code App}. */
  CompiledReleases(Path directory, Map<String, String> sources) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
    arguments.addAll(List.of("-encoding", "UTF-8", "-cp", System.getProperty("java.class.path")));
    for (var source : sources.entrySet()) {
      Path file = directory.resolve(source.getKey() + ".java");
      Files.writeString(file, IMPORTS + source.getValue().replaceAll("\\bApp\\b", source.getKey()));
      arguments.add(file.toString());
    }
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said);
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    assertThat(javac.run(out, out, arguments.toArray(String[]::new))).as("%s", said).isZero();
    loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, getClass().getClassLoader());
  }

  /** Creates an instance of a class that has a public constructor without parameters. */
  Object create(String name) {
    try {
      return loader.loadClass(name).getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(name, e);
    }
  }

  ReplicaMachine<?, ?, ?> machine(String name) {
    return (ReplicaMachine<?, ?, ?>) create(name);
  }

  /** Restarts members with a release, and returns why one of them refuses it, or else null. */
  String deploy(DrivenReplicas cluster, String release, List<Integer> ids) {
    ids.stream().filter(id -> cluster.failure(id).isEmpty()).forEach(cluster::stop);
    try {
      ids.forEach(id -> cluster.start(id, () -> machine(release)));
    } catch (IllegalArgumentException e) { // The types are refused by themselves.
      return e.getMessage();
    }
    cluster.rest();
    assertThat(cluster.failed()).isSubsetOf(ids);
    return cluster.failed().stream().findFirst().flatMap(cluster::failure).orElse(null);
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
