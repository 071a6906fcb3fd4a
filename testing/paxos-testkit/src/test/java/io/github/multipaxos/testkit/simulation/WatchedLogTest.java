package io.github.multipaxos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class WatchedLogTest {

  @Test
  void overridesEveryDefaultMethod() {
    assertThat(WatchedLog.class.getMethods()).noneMatch(Method::isDefault);
  }
}
