package io.github.multipaxos.coordination.machine;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.github.multipaxos.Moment;
import io.github.multipaxos.Snapshot;
import io.github.multipaxos.Tokens;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.coordination.proto.Claim;
import io.github.multipaxos.coordination.proto.Entry;
import io.github.multipaxos.coordination.proto.Event;
import io.github.multipaxos.coordination.proto.Reply;
import io.github.multipaxos.coordination.proto.Request;
import io.github.multipaxos.coordination.proto.Totals;
import io.github.multipaxos.session.SessionId;
import io.github.multipaxos.watch.Feed;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The state machine of the coordination service: queues of permits, and entries. A lock is a name
 * with one permit, and an election is a lock with a value. Tokens, versions and ids come from one
 * {@link Tokens}. {@link CoordinationService#start} runs one.
 */
public final class CoordinationMachine implements ServiceMachine<Request, Reply, Event> {

  /** The command version that adds {@code Revoke}, {@code Put.finished} and a limit for results. */
  static final int VERSION_2 = 2;

  /** The command version from which a resolver can close a decision in a full store. */
  static final int VERSION_3 = 3;

  /** The command version from which a restored cluster, whose tokens lead its clock, gives ids. */
  static final int VERSION_4 = 4;

  private static final int FORMAT = 1;

  /** Has revoked claims, which a release that reads only the first format would take for valid. */
  private static final int FORMAT_WITH_REVOKED = 2;

  private static final long FEED_BYTES = 16 << 20;

  /** About what the entry or claim in an event takes of the heap besides its encoding. */
  private static final int CONTENT_BYTES = 256;

  private static final Pattern SESSION_EVENTS =
      Pattern.compile(CoordinationService.sessionEvents("[0-9]{1,18}-[0-9]{1,9}"));
  private static final Reply NO_COMMAND =
      Replies.of(Reply.Status.INVALID, "only a command of a session can change the state");

  private final Feed<Event> feed = Feed.retaining(FEED_BYTES, CoordinationMachine::bytesOf);
  private final Tokens tokens = new Tokens();
  private Locks locks = new Locks(tokens, feed);
  private Entries entries = new Entries(tokens, feed);

  /** Creates a state machine without locks and entries. */
  public CoordinationMachine() {}

  private static int bytesOf(Event event) {
    return event.getSerializedSize() + (event.hasPut() || event.hasLeader() ? CONTENT_BYTES : 0);
  }

  @Override
  public Reply apply(Request request, Moment at) {
    return NO_COMMAND;
  }

  @Override
  public Reply apply(Request request, SessionId session, Moment at) {
    String name = request.getName();
    return switch (request.getOperationCase()) {
      case ACQUIRE -> locks.acquire(name, request.getAcquire(), session.toString(), at);
      case RELEASE ->
          locks.release(name, request.getRelease().getAcquisition(), session.toString(), at);
      case PUT ->
          request.getPut().hasIfHeld() && !locks.isHeld(request.getPut().getIfHeld())
              ? Replies.NOT_HELD
              : entries.put(name, request.getPut(), session.toString(), at);
      case DELETE ->
          request.getDelete().hasIfHeld() && !locks.isHeld(request.getDelete().getIfHeld())
              ? Replies.NOT_HELD
              : entries.delete(name, request.getDelete());
      case RESERVE_IDS -> reserveIds(request.getReserveIds().getCount(), at);
      case REVOKE -> locks.revoke(name, request.getRevoke().getToken(), at);
      default -> Replies.of(Reply.Status.INVALID, "send this request as a query");
    };
  }

  /**
   * Tokens that ran far ahead of the clock would be drawn again after a restore. The lead counts
   * from the first token of an unused source, which is years above the clock in a restored cluster.
   */
  private Reply reserveIds(int count, Moment at) {
    long baseMillis =
        at.commandVersion() >= VERSION_4 ? new Tokens().next(at) / 1000 : at.timeMillis();
    return tokens.last() / 1000 - baseMillis > Limits.TOKEN_LEAD_MILLIS
        ? Replies.of(
            Reply.Status.FULL, "more than a million ids a second are reserved; retry after a pause")
        : Replies.token(tokens.next(at, count));
  }

  @Override
  public Reply query(Request request, Moment at) {
    String name = request.getName();
    return switch (request.getOperationCase()) {
      case GET -> entries.get(name);
      case LIST_ENTRIES -> entries.list(name, request.getListEntries().getAfter());
      case LIST_LOCKS -> locks.list(name, request.getListLocks().getAfter());
      case GET_LEADER -> locks.leaderOf(name);
      case CHECK_TOKEN ->
          locks.isHeld(request.getCheckToken().getToken()) ? Replies.OK : Replies.NOT_HELD;
      case LIST_GRANTS -> locks.grantsOf(request.getListGrants().getSession());
      case GET_TOTALS -> Reply.newBuilder().setTotals(totals()).build();
      default -> NO_COMMAND;
    };
  }

  private Totals totals() {
    Totals.Builder totals = Totals.newBuilder();
    locks.addTo(totals);
    entries.addTo(totals);
    return totals.build();
  }

  @Override
  public void onSessionEnd(SessionId session, boolean hasExpired, Moment at) {
    entries.onSessionEnd(session.toString());
    locks.onSessionEnd(session.toString(), hasExpired, at);
  }

  @Override
  public boolean mayRenew(SessionId session, Moment at) {
    return !locks.isOverdue(session, at);
  }

  @Override
  public long maxCachedResultBytes(Moment at) {
    return at.commandVersion() >= VERSION_2 ? Limits.RESULT_BYTES : Long.MAX_VALUE;
  }

  @Override
  public boolean isEssentialWatch(String prefix) {
    return SESSION_EVENTS.matcher(prefix).matches();
  }

  @Override
  public int foundingCommandVersion() {
    return VERSION_4;
  }

  @Override
  public int newestCommandVersion() {
    return VERSION_4;
  }

  @Override
  public void onTime(Moment at) {
    entries.onTime(at);
    locks.onTime(at);
  }

  @Override
  public long nextDeadlineMillis() {
    return Math.min(entries.nextDeadlineMillis(), locks.nextDeadlineMillis());
  }

  @Override
  public Feed<Event> feed() {
    return feed;
  }

  @Override
  public long digest() {
    Totals totals = totals();
    long digest = tokens.last();
    for (long part :
        new long[] {
          totals.getHolders(),
          totals.getWaiters(),
          totals.getLockBytes(),
          totals.getEntries(),
          totals.getEntryBytes()
        }) {
      digest = digest * 0x9e3779b97f4a7c15L + part;
    }
    return digest;
  }

  @Override
  public Snapshot snapshot() {
    Snapshot lastToken = tokens.snapshot();
    List<Claim> claims = locks.claims();
    List<Entry> all = entries.all();
    return out -> {
      DataOutputStream data = new DataOutputStream(out);
      boolean hasRevoked = claims.stream().anyMatch(it -> it.getReleaseByMillis() != 0);
      data.writeInt(hasRevoked ? FORMAT_WITH_REVOKED : FORMAT);
      lastToken.writeTo(data);
      write(claims, data);
      write(all, data);
    };
  }

  private static void write(List<? extends MessageLite> messages, DataOutputStream out)
      throws IOException {
    out.writeInt(messages.size());
    for (MessageLite message : messages) {
      out.writeInt(message.getSerializedSize());
      out.write(message.toByteArray());
    }
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    int format = data.readInt();
    if (format < FORMAT || format > Byte.MAX_VALUE) { // no release has such a format
      throw new IOException(
          "the snapshot was written by another kind of state machine, but this node was started"
              + " with Coordination; start the application that wrote it");
    } else if (format != FORMAT && format != FORMAT_WITH_REVOKED) {
      throw new IOException(
          "the snapshot of the coordination service has format "
              + format
              + ", but this release reads only "
              + FORMAT
              + " and "
              + FORMAT_WITH_REVOKED
              + "; start the application and the release that wrote it");
    }
    tokens.restore(data);
    locks = new Locks(tokens, feed);
    entries = new Entries(tokens, feed);
    read(data, Claim.parser(), locks::add);
    read(data, Entry.parser(), entries::add);
  }

  private static <T> void read(DataInputStream in, Parser<T> parser, Consumer<T> target)
      throws IOException {
    for (int left = in.readInt(); left > 0; left--) {
      byte[] bytes = new byte[in.readInt()];
      in.readFully(bytes);
      target.accept(parser.parseFrom(bytes));
    }
  }
}
