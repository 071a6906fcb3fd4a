package io.github.multipaxos.coordination.machine;

import com.google.protobuf.ByteString;
import io.github.multipaxos.Moment;
import io.github.multipaxos.coordination.proto.Claim;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.session.SessionId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;

/** A coordination machine that a test drives by hand, one command in each slot. */
final class Replica {

  final CoordinationMachine machine = new CoordinationMachine();
  private long slot;
  private long millis = 1_000_000;

  static Request.Acquire.Builder waiting(long acquisition, int permits) {
    return Request.Acquire.newBuilder()
        .setAcquisition(acquisition)
        .setPermits(permits)
        .setWaits(true);
  }

  static Request acquire(String name, Request.Acquire.Builder acquire) {
    return Request.newBuilder().setName(name).setAcquire(acquire).build();
  }

  static Request release(String name, long acquisition) {
    return Request.newBuilder()
        .setName(name)
        .setRelease(Request.Release.newBuilder().setAcquisition(acquisition))
        .build();
  }

  static Request.Put.Builder value(int bytes) {
    return Request.Put.newBuilder().setValue(ByteString.copyFrom(new byte[bytes]));
  }

  static Request put(String key, Request.Put.Builder put) {
    return Request.newBuilder().setName(key).setPut(put).build();
  }

  private Moment next() {
    Moment at = new Moment(++slot, millis);
    machine.onTime(at);
    return at;
  }

  Reply apply(int session, Request request) {
    return machine.apply(request, new SessionId(session, 0), next());
  }

  void end(int session, boolean hasExpired) {
    machine.onSessionEnd(new SessionId(session, 0), hasExpired, next());
  }

  void pass(long duration) {
    millis += duration;
    next();
  }

  long millis() {
    return millis;
  }

  Reply query(Request.Builder request) {
    return machine.query(request.build(), new Moment(slot, millis));
  }

  Reply locks(String prefix, String after) {
    return query(
        Request.newBuilder()
            .setName(prefix)
            .setListLocks(Request.ListLocks.newBuilder().setAfter(after)));
  }

  Reply entries(String prefix, String after) {
    return query(
        Request.newBuilder()
            .setName(prefix)
            .setListEntries(Request.ListEntries.newBuilder().setAfter(after)));
  }

  /** Returns the sessions that take the permits of a name. */
  List<String> holders(String name) {
    return locks(name, "").getLocksList().stream()
        .filter(it -> it.getName().equals(name))
        .flatMap(it -> it.getHoldersList().stream())
        .map(Claim::getSession)
        .toList();
  }

  boolean isHeld(long token) {
    Request.CheckToken.Builder check = Request.CheckToken.newBuilder().setToken(token);
    return query(Request.newBuilder().setCheckToken(check)).getStatus() == Reply.Status.OK;
  }

  byte[] snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }

  void restore(byte[] snapshot) throws IOException {
    machine.restore(new ByteArrayInputStream(snapshot));
  }
}
