package io.github.multipaxos.system.formats;

import io.github.multipaxos.system.compatibility.FrozenPrograms;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks code against the file that {@code TestCluster.saveRelease} of commit a7acbd5f wrote. */
class StoredReleaseTest {

  @Test
  void acceptsTheNextReleaseAndRefusesAChangedMigration(@TempDir Path classes, @TempDir Path data)
      throws Exception {
    String classPath = System.getProperty("java.class.path");
    Path sources = FrozenPrograms.sourceOf("writers/shop/NextRelease").getParent();
    Object arguments = new String[] {data.toString(), "", sources.toString()};

    try (URLClassLoader loader =
        FrozenPrograms.compile(classPath, classes, "writers/shop/NextRelease").onThisRelease()) {
      loader.loadClass("NextRelease").getMethod("main", String[].class).invoke(null, arguments);
    }
  }
}
