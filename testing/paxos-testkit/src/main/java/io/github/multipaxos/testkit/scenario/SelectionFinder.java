package io.github.multipaxos.testkit.scenario;

import io.github.multipaxos.testkit.network.Packet;
import java.util.ArrayList;
import java.util.List;

/** Finds short words with which a directive selects one packet, as {@link Selection} reads them. */
final class SelectionFinder {

  private final List<PacketWords> lines = new ArrayList<>();

  /** The words that a selection can name. */
  private record PacketWords(Packet packet, String kind, List<String> words) {

    boolean isOnLinkOf(Packet other) {
      return packet.from().equals(other.from()) && packet.to().equals(other.to());
    }
  }

  SelectionFinder(List<Packet> packets, MessageFormatter formatter) {
    for (Packet packet : packets) {
      String kind = ValueFormatter.kind(packet.message());
      List<String> words = new ArrayList<>(List.of(formatter.of(packet.message()).split(" ")));
      words.add(0, kind);
      lines.add(new PacketWords(packet, kind, words));
    }
  }

  /**
   * Returns words that select this packet alone. If other packets cannot be told apart from it, the
   * words select the oldest or the newest of them.
   */
  String find(Packet packet) {
    List<PacketWords> left = new ArrayList<>(lines);
    left.removeIf(line -> !line.isOnLinkOf(packet));
    PacketWords own = left.stream().filter(line -> line.packet == packet).findFirst().orElseThrow();
    StringBuilder selection = new StringBuilder(packet.to() + " from " + packet.from());
    for (String word : own.words) {
      boolean isNarrower = left.removeIf(line -> !line.words.contains(word));
      if (isNarrower || word.equals(own.kind)) {
        selection.append(' ').append(word);
      }
    }
    if (left.size() > 1) {
      selection.append(left.get(left.size() - 1) == own ? " newest" : " oldest");
    }
    return selection.toString();
  }
}
