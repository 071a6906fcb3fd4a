package io.github.multipaxos.benchmarks.it;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.github.multipaxos.system.compatibility.BundledLicenses;
import java.net.URL;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The jar of the benchmarks carries the licences of what it bundles. */
class BenchmarkLicensesIT {

  @Test
  void theJarHasTheTextsOfItsLibraries() throws Exception {
    URL classes = getClass().getProtectionDomain().getCodeSource().getLocation();
    Path build = Path.of(classes.toURI()).getParent();
    assumeFalse(build.endsWith("peers"), "the jar with the compared systems is not distributed");

    BundledLicenses.check(build.resolve("benchmarks.jar"));
  }
}
