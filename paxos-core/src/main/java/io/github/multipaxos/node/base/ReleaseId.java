package io.github.multipaxos.node.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import org.jspecify.annotations.Nullable;

/**
 * Tells one release of an application from another (rule L21). A release may change what a command
 * does and keep all its names, so the id covers the compiled classes too: those in the jar or the
 * directory of the state machine that share its top-level package.
 */
public final class ReleaseId {
  /** A host starts many groups from one jar. */
  private static final Map<ProtectionDomain, Map<String, Long>> SUMS = new WeakHashMap<>();

  private ReleaseId() {}

  /** Returns the id of a node's release, which is never 0. */
  public static int of(NodeSettings<?, ?> settings) {
    Class<?> type = compiledClassOf(settings.machine().innermost());
    List<Object> parts =
        List.of(
            compiledClassOf(settings.machine()).getName(),
            type.getName(),
            classesBeside(type),
            settings.codec().names(),
            settings.machine().digestVersion(),
            settings.supported().toString());
    return parts.hashCode() << 1 | 1;
  }

  /** Passes over the proxies that a framework has generated. */
  static Class<?> compiledClassOf(Object machine) {
    Class<?> type = machine.getClass();
    while (type.getResource("/" + fileOf(type)) == null && type.getSuperclass() != Object.class) {
      type = type.getSuperclass();
    }
    return type;
  }

  static long classesBeside(Class<?> type) {
    String file = fileOf(type);
    synchronized (SUMS) {
      return SUMS.computeIfAbsent(type.getProtectionDomain(), any -> new HashMap<>())
          .computeIfAbsent(topOf(file), any -> sum(type.getResource("/" + file), file));
    }
  }

  private static String fileOf(Class<?> type) {
    return type.getName().replace('.', '/') + ".class";
  }

  private static String topOf(String file) {
    return file.substring(0, file.indexOf('/') + 1);
  }

  /** Returns 0 for classes that cannot be listed, whose release is known only by its names. */
  private static long sum(@Nullable URL place, String file) {
    try {
      if (place != null && place.openConnection() instanceof JarURLConnection jar) {
        jar.setUseCaches(false); // A cached jar would stay open after a redeployment.
        try (JarFile entries = jar.getJarFile()) {
          String name = jar.getEntryName();
          String top = name.substring(0, name.length() - file.length()) + topOf(file);
          return entries.stream()
              .filter(it -> it.getName().startsWith(top) && it.getName().endsWith(".class"))
              .mapToLong(ZipEntry::getCrc)
              .sum();
        }
      }
      return place != null && place.getProtocol().equals("file")
          ? sumOfDirectory(Path.of(place.toURI()), Path.of(file).getNameCount())
          : 0;
    } catch (IOException | UncheckedIOException | URISyntaxException e) {
      return 0;
    }
  }

  /** A class without a package may lie in a working directory, which is not searched in depth. */
  private static long sumOfDirectory(Path classFile, int depth) throws IOException {
    Path top = classFile.resolve("../".repeat(Math.max(1, depth - 1))).normalize();
    long sum = 0;
    try (Stream<Path> files = Files.walk(top, depth == 1 ? 1 : Integer.MAX_VALUE)) {
      for (Path each : files.filter(it -> it.toString().endsWith(".class")).toList()) {
        CRC32 checksum = new CRC32();
        checksum.update(Files.readAllBytes(each));
        sum += checksum.getValue();
      }
    }
    return sum;
  }
}
