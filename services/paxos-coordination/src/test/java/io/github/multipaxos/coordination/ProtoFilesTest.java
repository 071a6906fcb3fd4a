package io.github.multipaxos.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.remote.RemoteClient;
import io.github.multipaxos.request.Query;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients in other languages are generated from the files in the jars. */
class ProtoFilesTest {

  static Stream<Arguments> files() {
    return Stream.of(
        Arguments.of(NettyTransport.class, "wire.proto"),
        Arguments.of(RemoteClient.class, "client.proto"),
        Arguments.of(Coordination.class, "coordination.proto"));
  }

  @ParameterizedTest
  @MethodSource("files")
  void aJarHasItsFileInNoPackage(Class<?> type, String file) throws Exception {
    Path jar = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    ModuleReference module = ModuleFinder.of(jar).findAll().iterator().next();

    try (ModuleReader content = module.open()) {
      assertThat(content.list()).contains("META-INF/proto/multipaxos/" + file);
    }
    // A folder of resources counts as a package, and no two modules may have the same.
    assertThat(module.descriptor().packages())
        .filteredOn(
            name -> !(type == RemoteClient.class && name.equals(Query.class.getPackageName())))
        .allMatch(name -> name.startsWith(module.descriptor().name()));
  }
}
