package io.github.multipaxos.client.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.client.proto.Wire;
import org.junit.jupiter.api.Test;

class ServedSpanTest {

  private static Wire.Request request(int parentBytes, int stateBytes) {
    return Wire.Request.newBuilder()
        .setId(7)
        .setTraceparent(ByteString.copyFrom(new byte[parentBytes]))
        .setTracestate(ByteString.copyFrom(new byte[stateBytes]))
        .build();
  }

  @Test
  void keepsNoHeaderBeyondItsLimitOnTheHeap() {
    Wire.Request largest = request(55, 512);

    assertThat(ServedSpan.withBoundedHeaders(largest)).isSameAs(largest);
    assertThat(ServedSpan.withBoundedHeaders(request(55, 513))).isEqualTo(request(55, 0));
    assertThat(ServedSpan.withBoundedHeaders(request(56, 513))).isEqualTo(request(0, 0));
  }
}
