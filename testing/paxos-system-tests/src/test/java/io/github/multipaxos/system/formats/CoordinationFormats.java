package io.github.multipaxos.system.formats;

import static io.github.multipaxos.system.formats.Values.TIME_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.github.multipaxos.Moment;
import io.github.multipaxos.coordination.machine.CoordinationMachine;
import io.github.multipaxos.coordination.machine.CoordinationService;
import io.github.multipaxos.coordination.proto.Entry;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.SessionId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The commands, the stored replies, the snapshot and the digest of the coordination service. */
final class CoordinationFormats {

  private static final Moment AT = new Moment(50, TIME_MILLIS);
  private static final Request ACQUIRE =
      Request.newBuilder()
          .setName("cron")
          .setAcquire(
              Request.Acquire.newBuilder()
                  .setAcquisition(7)
                  .setPermits(1)
                  .setWaits(true)
                  .setLockDelayMillis(900)
                  .setOwner("41@a")
                  .setValue("a:80"))
          .build();
  private static final Request.Put VALUE =
      Request.Put.newBuilder().setValue(ByteString.copyFromUtf8("wert")).build();

  private CoordinationFormats() {}

  static List<Format> all() {
    var requests = CoordinationService.SERVICE.requests();
    return List.of(
        new Format("coordination-command")
            .mayGrow()
            .value("acquire", requests, ACQUIRE)
            .value(
                "release",
                requests,
                named().setRelease(Request.Release.newBuilder().setAcquisition(7)).build())
            .value(
                "put",
                requests,
                named()
                    .setPut(
                        VALUE.toBuilder()
                            .setIfVersion(0)
                            .setIfHeld(5)
                            .setTtlMillis(60)
                            .setIsRegistered(true)
                            .setRenews(3))
                    .build())
            .value(
                "delete",
                requests,
                named().setDelete(Request.Delete.newBuilder().setIfVersion(4).setIfHeld(5)).build())
            .value("revoke", requests, revoke(5))
            .value(
                "put-finished",
                requests,
                named()
                    .setName("xa/a-9")
                    .setPut(VALUE.toBuilder().setIfHeld(5).addFinished(8))
                    .build())
            .value(
                "reserve-ids",
                requests,
                Request.newBuilder()
                    .setReserveIds(Request.ReserveIds.newBuilder().setCount(9))
                    .build()),
        replies(),
        new Format("coordination-snapshot", Format.number(CoordinationMachine.class, "FORMAT"))
            .example(
                "state", () -> Values.bytesOf(filled().snapshot()), CoordinationFormats::continues),
        new Format(
                "coordination-snapshot",
                Format.number(CoordinationMachine.class, "FORMAT_WITH_REVOKED"))
            .example(
                "revoked",
                () -> Values.bytesOf(revoked().snapshot()),
                CoordinationFormats::staysRevoked),
        new Format("coordination-hash", new CoordinationMachine().digestVersion())
            .computed("digest", () -> ByteBuffer.allocate(8).putLong(filled().digest()).array()));
  }

  private static Request.Builder named() {
    return Request.newBuilder().setName("größe");
  }

  private static Format replies() {
    Format format = new Format("coordination-reply").mayGrow();
    for (var status : Reply.Status.getDescriptor().getValues()) {
      format.value(
          status.getName(),
          CoordinationService.SERVICE.replies(),
          Reply.newBuilder()
              .setStatus(Reply.Status.valueOf(status))
              .setMessage("why")
              .setToken(8)
              .build());
    }
    return format;
  }

  /** Returns a lock in its delay with two waiters, an entry that expires, and a registered one. */
  private static CoordinationMachine filled() {
    CoordinationMachine machine = new CoordinationMachine();
    for (int index : new int[] {0, 2, 1}) {
      machine.apply(ACQUIRE, session(index), AT);
    }
    machine.onSessionEnd(session(0), true, AT);
    machine.apply(named().setPut(VALUE.toBuilder().setTtlMillis(1000)).build(), session(1), AT);
    machine.apply(
        named().setName("w").setPut(VALUE.toBuilder().setIsRegistered(true)).build(),
        session(1),
        AT);
    return machine;
  }

  private static Request revoke(long token) {
    return Request.newBuilder()
        .setName("cron")
        .setRevoke(Request.Revoke.newBuilder().setToken(token))
        .build();
  }

  private static CoordinationMachine revoked() {
    CoordinationMachine machine = new CoordinationMachine();
    machine.apply(revoke(machine.apply(ACQUIRE, session(0), AT).getToken()), session(1), AT);
    return machine;
  }

  private static void staysRevoked(byte[] snapshot) throws IOException {
    CoordinationMachine machine = new CoordinationMachine();
    machine.restore(new ByteArrayInputStream(snapshot));

    assertThat(machine.mayRenew(session(0), new Moment(51, TIME_MILLIS + 4999))).isTrue();
    assertThat(machine.mayRenew(session(0), new Moment(51, TIME_MILLIS + 5000))).isFalse();
  }

  private static SessionId session(int index) {
    return new SessionId(40, index);
  }

  private static void continues(byte[] snapshot) throws IOException {
    CoordinationMachine machine = new CoordinationMachine();
    machine.restore(new ByteArrayInputStream(snapshot));
    Request leader =
        Request.newBuilder().setName("cron").setGetLeader(Request.GetLeader.newBuilder()).build();
    Request list = Request.newBuilder().setListEntries(Request.ListEntries.newBuilder()).build();

    assertThat(machine.digest()).isEqualTo(filled().digest());
    assertThat(machine.query(leader, AT).getLeader().getToken()).isZero();
    machine.onTime(new Moment(51, TIME_MILLIS + 900));
    assertThat(machine.query(leader, AT).getLeader().getSession()).isEqualTo("40-2");
    machine.onSessionEnd(session(1), false, AT);
    assertThat(machine.query(list, AT).getEntriesList())
        .extracting(Entry::getKey)
        .containsExactly("größe");
    assertThat(machine.nextDeadlineMillis()).isEqualTo(TIME_MILLIS + 1000);
  }
}
