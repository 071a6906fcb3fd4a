import io.github.multipaxos.*;
import io.github.multipaxos.client.member.ServiceMachine;
import io.github.multipaxos.watch.Feed;
import java.io.*;

/** Keeps one note. A draft is erased at once, by a timer; "large" has too large a result. */
final class Notes implements ServiceMachine<String, String, String> {
  private final Feed<String> feed = Feed.retaining(1 << 20, event -> 64);
  private final Timers<String> drafts = new Timers<>();
  private String note = "";

  @Override
  public String apply(String command, Moment at) {
    if (command.equals("draft")) {
      drafts.schedule(command, at.timeMillis() + 1);
    }
    note = command;
    feed.publish("note", "wrote " + note);
    return query(command, at);
  }

  @Override
  public String query(String query, Moment at) {
    return query.equals("large") ? "x".repeat(3 << 20) : note;
  }

  @Override
  public Feed<String> feed() {
    return feed;
  }

  @Override
  public long nextDeadlineMillis() {
    return drafts.nextDeadlineMillis();
  }

  @Override
  public void onTime(Moment at) {
    drafts.pollDue(at).ifPresent(it -> feed.publish("note", "erased " + it));
  }

  @Override
  public Snapshot snapshot() {
    String captured = note;
    Snapshot timers = drafts.snapshot(Codec.strings());
    return out -> {
      new DataOutputStream(out).writeUTF(captured);
      timers.writeTo(out);
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    note = new DataInputStream(in).readUTF();
    drafts.restore(in, Codec.strings());
  }
}
