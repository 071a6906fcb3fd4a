package io.github.multipaxos.coordination.machine;

import static io.github.multipaxos.coordination.machine.Replica.acquire;
import static io.github.multipaxos.coordination.machine.Replica.put;
import static io.github.multipaxos.coordination.machine.Replica.release;
import static io.github.multipaxos.coordination.machine.Replica.value;
import static io.github.multipaxos.coordination.machine.Replica.waiting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.protobuf.UnknownFieldSet;
import io.github.multipaxos.client.RefusedException;
import io.github.multipaxos.coordination.proto.Request;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class RequestCheckTest {

  @Test
  void theLogNamesOnlyTheOperationOfARequest() {
    Request request =
        Request.newBuilder().setName("reset/hunter2").setPut(Request.Put.newBuilder()).build();

    assertThat(CoordinationService.SERVICE.requests().describe(request)).isEqualTo("PUT");
  }

  private static Request ids(int count) {
    return Request.newBuilder()
        .setReserveIds(Request.ReserveIds.newBuilder().setCount(count))
        .build();
  }

  private static Request.Builder named() {
    return Request.newBuilder().setName("a");
  }

  @Test
  void callsReleasesAndTheWorkOfAtomicCommitUrgent() {
    Request release = named().setRelease(Request.Release.getDefaultInstance()).build();

    assertThat(List.of(release, put("xa/open/tx/1", value(1))))
        .allMatch(CoordinationService.SERVICE::isUrgent);
    assertThat(List.of(acquire("a", waiting(1, 1)), put("xanadu", value(1)), ids(1)))
        .noneMatch(CoordinationService.SERVICE::isUrgent);
  }

  static List<Arguments> invalid() {
    UnknownFieldSet unknown =
        UnknownFieldSet.newBuilder()
            .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
            .build();
    return List.of(
        arguments("must not be empty", acquire("", waiting(1, 1))),
        arguments("0 to 512, was 514", acquire("é".repeat(257), waiting(1, 1))),
        arguments("U+000A at index 1", put("a\nb", value(1))),
        arguments("U+D83D at index 0", put(String.valueOf((char) 0xD83D), value(1))),
        arguments("U+001B", acquire("a", waiting(1, 1).setOwner("\033[2J"))),
        arguments("permits must be 1 to 1000, was 0", acquire("a", waiting(1, 0))),
        arguments("of an election", acquire("a", waiting(1, 2).setValue("v"))),
        arguments("lock delay", acquire("a", waiting(1, 1).setLockDelayMillis(-1))),
        arguments("size of a value", put("a", value(Limits.VALUE_BYTES + 1))),
        arguments("time to live", put("a", value(1).setTtlMillis(Long.MAX_VALUE))),
        arguments("size of a session", put("a", value(1).addAbandonedSessions("1".repeat(33)))),
        arguments("only a registration", put("a", value(1).addAbandonedSessions("1-0"))),
        arguments("finished entries need", put("a-1", value(1).setIfHeld(1).addFinished(2))),
        arguments("finished entries need", put("xa/a", value(1).setIfHeld(1).addFinished(2))),
        arguments("finished entries need", put("xa/a-1", value(1).addFinished(2))),
        arguments("command version 2", put("xa/a-1", value(1).setIfHeld(1).addFinished(2))),
        arguments("ReserveIds takes no name", ids(1).toBuilder().setName("a").build()),
        arguments(
            "CheckToken takes no name",
            named().setCheckToken(Request.CheckToken.getDefaultInstance()).build()),
        arguments(
            "GetTotals takes no name",
            named().setGetTotals(Request.GetTotals.getDefaultInstance()).build()),
        arguments(
            "ListGrants takes no name",
            named().setListGrants(Request.ListGrants.newBuilder().setSession("1-0")).build()),
        arguments("1 to 1024, was 0", ids(0)),
        arguments("does not know", Request.getDefaultInstance()),
        arguments("does not know", put("a", value(1).setUnknownFields(unknown))),
        arguments("does not know", ids(1).toBuilder().setUnknownFields(unknown).build()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("invalid")
  void saysWhatIsWrong(String message, Request request) {
    assertThatThrownBy(() -> CoordinationService.SERVICE.check(request, 1))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining(message);
  }

  @Test
  void noRequestThatPassesMakesTheMachineThrow() throws IOException {
    List<Request> samples =
        List.of(
            acquire("名前 😀", waiting(1, 1).setValue("v").setLockDelayMillis(5)),
            acquire("a", waiting(2, 2)),
            release("a", 2),
            put("a", value(3).setTtlMillis(7).setIsRegistered(true).setIfVersion(0).setRenews(3)),
            ids(5));
    SplittableRandom random = new SplittableRandom(31);
    Replica replica = new Replica();
    int passed = 0;
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = samples.get(random.nextInt(samples.size())).toByteArray();
      bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
      Request request;
      try {
        request = CoordinationService.SERVICE.requests().decode(ByteBuffer.wrap(bytes));
        CoordinationService.SERVICE.check(request, 1);
      } catch (IllegalArgumentException | RefusedException e) {
        continue;
      }
      passed++;
      replica.apply(1 + passed / 50 + passed % 2, request);
      replica.query(request.toBuilder());
      replica.pass(1);
      if (passed % 50 == 0) {
        replica.end(passed / 50, true);
        replica.restore(replica.snapshot());
      }
    }

    assertThat(passed).isBetween(2_000, 18_000);
  }
}
