package io.github.multipaxos.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** The runnable jars carry the licences of what they bundle. The benchmarks test their own jar. */
class LicensesIT {
  private static final List<String> JARS =
      List.of(
          "integration/paxos-cli/target/paxos.jar",
          "testing/paxos-testkit/target/linearizability.jar",
          "integration/paxos-server/target/coordination-server.jar",
          "paxos-examples/target/kv-server.jar");

  @Test
  void eachJarHasTheTextsOfItsLibraries() throws IOException {
    for (String jar : JARS) {
      BundledLicenses.check(built(jar));
    }
  }

  @Test
  void eachSectionNamesFilesThatSomeJarBundles() throws IOException {
    String text = Files.readString(Path.of("../../.mvn/licenses/THIRD-PARTY.txt"));
    List<String> unused = new ArrayList<>(BundledLicenses.prefixesOf(text));
    assertThat(unused).isNotEmpty();

    for (String path : JARS) {
      try (ZipFile jar = new ZipFile(built(path).toFile())) {
        List<String> code = BundledLicenses.codeOf(jar);
        unused.removeIf(prefix -> code.stream().anyMatch(it -> it.startsWith(prefix)));
      }
    }

    assertThat(unused).as("files that THIRD-PARTY.txt names in vain").isEmpty();
  }

  /** The build directory of a module is {@code target}, unless the build has chosen another. */
  private static Path built(String jar) {
    Path classes = ExportedApi.locationOf(LicensesIT.class);
    Path build = Path.of("").toAbsolutePath().relativize(classes.getParent());
    return Path.of("../..", jar.replace("/target/", "/" + build + "/"));
  }
}
