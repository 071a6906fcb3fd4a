package io.github.multipaxos.system.compatibility;

import static java.util.stream.Collectors.toSet;

import io.github.multipaxos.PaxosNode;
import io.github.multipaxos.client.PaxosClient;
import io.github.multipaxos.codec.CborCodec;
import io.github.multipaxos.commit.AtomicCommit;
import io.github.multipaxos.coordination.Coordination;
import io.github.multipaxos.host.PaxosHost;
import io.github.multipaxos.log.FileLog;
import io.github.multipaxos.operations.OperationsServer;
import io.github.multipaxos.replica.Replica;
import io.github.multipaxos.table.rocksdb.RocksFactory;
import io.github.multipaxos.testkit.simulation.Simulation;
import io.github.multipaxos.transport.netty.NettyTransport;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the published modules and the types that they export. Only this module depends on all. */
public final class ExportedApi {

  private ExportedApi() {}

  /** Returns the published modules. */
  public static List<ModuleReference> modules() {
    return Stream.of(
            PaxosNode.class,
            FileLog.class,
            NettyTransport.class,
            CborCodec.class,
            PaxosHost.class,
            PaxosClient.class,
            Replica.class,
            RocksFactory.class,
            Coordination.class,
            AtomicCommit.class,
            Simulation.class,
            OperationsServer.class)
        .map(it -> ModuleFinder.of(locationOf(it)).findAll().iterator().next())
        .toList();
  }

  /** Returns the jar or the directory from which a class was loaded. */
  public static Path locationOf(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /** Returns the packages that a module exports to everyone. */
  public static Set<String> packages(ModuleReference module) {
    return module.descriptor().exports().stream()
        .filter(it -> !it.isQualified())
        .map(Exports::source)
        .collect(toSet());
  }

  /** Returns the public and protected types of all exported packages, including nested ones. */
  public static List<Class<?>> types() throws IOException, ClassNotFoundException {
    List<Class<?>> types = new ArrayList<>();
    for (ModuleReference module : modules()) {
      Set<String> exported = new HashSet<>(packages(module));
      exported.removeIf(it -> it.endsWith(".proto")); // generated messages grow as protobuf allows
      try (ModuleReader reader = module.open();
          Stream<String> files = reader.list()) {
        for (String file : files.filter(it -> it.matches(".+/\\w+\\.class")).toList()) {
          String name = file.replace(".class", "").replace('/', '.');
          if (exported.contains(name.substring(0, name.lastIndexOf('.')))) {
            add(Class.forName(name, false, ExportedApi.class.getClassLoader()), types);
          }
        }
      }
    }
    return types;
  }

  private static void add(Class<?> type, List<Class<?>> types) {
    if (isVisible(type.getModifiers())) {
      types.add(type);
      Stream.of(type.getDeclaredClasses()).forEach(it -> add(it, types));
    }
  }

  /** Returns whether code in another package can use a type or a member with these modifiers. */
  public static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }
}
