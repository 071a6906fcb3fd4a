package io.github.multipaxos.node.client;

import io.github.multipaxos.Codec;
import io.github.multipaxos.ErrorCodes;
import io.github.multipaxos.PaxosException;
import io.github.multipaxos.RejectedException;
import io.github.multipaxos.model.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Rejects the commands that a member with another codec cannot read. */
public final class ReadableCheck implements ProposalScreen.Check {

  private final List<Release> others = new ArrayList<>();

  /** The members that have the same names. */
  private record Release(String members, Function<ByteBuffer, Optional<String>> check) {}

  /** Creates the check against the members whose names differ from those of the codec. */
  public ReadableCheck(Codec<?> codec, SortedMap<NodeId, Set<String>> differing) {
    Map<Set<String>, List<NodeId>> byNames = new LinkedHashMap<>();
    differing.forEach(
        (node, it) -> byNames.computeIfAbsent(it, key -> new ArrayList<>()).add(node));
    byNames.forEach(
        (names, nodes) -> others.add(new Release(text(nodes), codec.checkAgainst(names))));
  }

  private static String text(List<NodeId> nodes) {
    return nodes.stream().map(it -> "member " + it).collect(Collectors.joining(" and "));
  }

  @Override
  public @Nullable PaxosException rejection(byte[] payload) {
    for (Release other : others) {
      try {
        Optional<String> unknown = other.check.apply(ByteBuffer.wrap(payload).asReadOnlyBuffer());
        if (unknown.isPresent()) {
          return rejection(other.members + " cannot read " + unknown.get());
        }
      } catch (RuntimeException e) {
        return rejection("the codec failed to check it for " + other.members + ": " + e)
            .withCause(e);
      }
    }
    return null;
  }

  private static RejectedException rejection(String problem) {
    return new RejectedException(
        ErrorCodes.UNREADABLE_COMMAND,
        "the command was not applied, because "
            + problem
            + "; send it again when all members run this release, and start or remove those"
            + " that are down");
  }
}
