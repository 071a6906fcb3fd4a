package io.github.multipaxos.client.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.multipaxos.client.proto.Wire;
import org.junit.jupiter.api.Test;

class SessionKeysTest {

  /** Members of different releases must derive the same key, or an upgrade would end sessions. */
  @Test
  void derivesTheSameKeyInEveryRelease() {
    assertThat(SessionKeys.derive("default", 5, "alice", 7)).isEqualTo(0x8a2f114d05795404L);
  }

  @Test
  void keepsTheKeyWhenTheClusterDrawsItsId() {
    Wire.Cluster.Builder cluster = Wire.Cluster.newBuilder().setName("default");
    Wire.Request request = Wire.Request.newBuilder().setKey(7).build();

    assertThat(new SessionKeys("alice").of(cluster.build(), request))
        .isEqualTo(new SessionKeys("alice").of(cluster.setId(5).build(), request));
  }
}
