package io.github.multipaxos.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

class WatchedInterfacesTest {

  @Test
  void overrideEveryDefaultMethod() throws ClassNotFoundException {
    Class<?> receiver = Class.forName(WatchedTransport.class.getName() + "$WatchedReceiver");

    assertThat(WatchedLog.class.getMethods()).noneMatch(Method::isDefault);
    assertThat(WatchedTransport.class.getMethods()).noneMatch(Method::isDefault);
    assertThat(receiver.getMethods()).noneMatch(Method::isDefault);
  }
}
