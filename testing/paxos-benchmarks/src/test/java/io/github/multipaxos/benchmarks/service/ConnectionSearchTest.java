package io.github.multipaxos.benchmarks.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectionSearchTest {

  @Test
  void passesOneLowerRateAndStopsAfterTwo() throws Exception {
    Map<Integer, Double> rates = Map.of(1, 10.0, 2, 9.0, 4, 20.0, 8, 15.0, 16, 18.0, 32, 99.0);

    ConnectionSearch search =
        ConnectionSearch.of(List.copyOf(rates.keySet()), it -> rates.getOrDefault(it, 0.0));

    assertThat(search.best()).isEqualTo(4);
    assertThat(search.text()).isEqualTo("1: 10/s; 2: 9/s; 4: 20/s; 8: 15/s; 16: 18/s");
  }

  @Test
  void saysThatTheRateStillRises() throws Exception {
    assertThat(ConnectionSearch.of(List.of(1, 2), it -> it).text()).contains("has not fallen");
  }
}
