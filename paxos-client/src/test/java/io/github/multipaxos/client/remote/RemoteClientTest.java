package io.github.multipaxos.client.remote;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RemoteClientTest {

  private final Site site = new Site();

  @AfterEach
  void close() {
    site.close();
  }

  @Test
  void proposesAndReads() throws Exception {
    var client = site.client(site.serve(site.single()));
    assertThat(Site.get(client.exec("add"))).isEqualTo("1");
    assertThat(Site.get(client.query("get")).value()).isEqualTo("1");
  }
}
