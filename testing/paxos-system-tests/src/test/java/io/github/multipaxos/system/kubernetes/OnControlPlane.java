package io.github.multipaxos.system.kubernetes;

import io.github.multipaxos.testkit.process.Site;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Gives a class a control plane, and each of its tests a release without machines. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 40, unit = TimeUnit.MINUTES)
abstract class OnControlPlane {

  private Site site;
  private ControlPlane plane;
  Release release;

  @BeforeAll
  void startControlPlane() throws Exception {
    site = Site.in(Path.of(System.getProperty("java.io.tmpdir")));
    plane = new ControlPlane(site);
  }

  @BeforeEach
  void createNamespace() throws IOException {
    release = new Release(plane, site.nested());
  }

  @AfterEach
  void stopPods() throws IOException {
    release.close();
  }

  @AfterAll
  void stopControlPlane() {
    site.close();
  }
}
