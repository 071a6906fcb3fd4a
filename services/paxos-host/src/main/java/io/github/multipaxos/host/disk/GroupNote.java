package io.github.multipaxos.host.disk;

import io.github.multipaxos.host.options.ReplicaIds;
import io.github.multipaxos.model.Members;
import io.github.multipaxos.model.NodeId;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/**
 * What a host remembers of a replica, outside the replica's directory (rule G2).
 *
 * @param replica its id
 * @param members the list with which it was first started, which supplies addresses
 * @param origin how the group came to this host
 */
public record GroupNote(NodeId replica, Members members, Origin origin) {

  public enum Origin {
    /** It began with the host, and follows the host's options as a lone node would. */
    FIRST,
    /** It was founded by the voters of a cluster that ran already. */
    ADDED,
    /** It was added, and must take over witnesses, learners or settings of voters (rule G3). */
    PARTIAL
  }

  public boolean isAdded() {
    return origin != Origin.FIRST;
  }

  /** Returns the hosts of the members. */
  public List<Integer> hosts() {
    return members.ids().stream().map(ReplicaIds::hostOf).toList();
  }

  public String text() {
    return "format=1\nreplica=" + replica + "\nmembers=" + members + "\norigin=" + origin + "\n";
  }

  /** Throws an {@link IllegalArgumentException} if the text is no note of this format. */
  public static GroupNote parse(String text) throws IOException {
    Properties lines = new Properties();
    lines.load(new StringReader(text.replaceAll("(?m)\\h+$", "")));
    if (!lines.getProperty("format", "").equals("1")) {
      throw new IllegalArgumentException("expected the line format=1");
    }
    return new GroupNote(
        NodeId.of(Integer.parseInt(lines.getProperty("replica", ""))),
        Members.parse(lines.getProperty("members", "")),
        Origin.valueOf(lines.getProperty("origin", "").toUpperCase(Locale.ROOT)));
  }
}
