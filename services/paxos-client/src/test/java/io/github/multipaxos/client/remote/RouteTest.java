package io.github.multipaxos.client.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.wire.Address;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class RouteTest {

  @Test
  void backsOffOnlyFromTheSecondFailureAfterItHasServed() {
    Route route = new Route(new Address("balancer", 7101), true);
    route.onPing();

    route.onFailure(new IOException("it has closed the connection"));
    long between = System.nanoTime();
    assertThat(route.untilDial(between)).isNotPositive();

    route.onFailure(new IOException("cannot connect"));
    assertThat(route.untilDial(between)).isPositive();
  }
}
