package io.github.multipaxos.system.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the typed machine and its caller that Kotlin has compiled from {@code Guests.kt}. */
@Tag("full")
class KotlinRequestsTest {

  @Test
  void resultsMayBeNullOrEmptyAndComeFromAnIndex() throws Exception {
    URL[] jar = {getClass().getResource("/kotlin/guests.jar")};
    try (var loader = new URLClassLoader(jar, getClass().getClassLoader())) {
      assertThat(loader.loadClass("guests.GuestsKt").getMethod("visit").invoke(null))
          .hasToString("[0, 0, 1, [ann, bob], 1, null, null, null, kotlin.Unit, kotlin.Unit, []]");
    }
  }
}
