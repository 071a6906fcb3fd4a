package io.github.multipaxos.operations;

import io.github.multipaxos.MembershipEdit;
import io.github.multipaxos.NodeDetails;
import io.github.multipaxos.PeerStatus;
import io.github.multipaxos.model.ConfiguredMember.Kind;
import io.github.multipaxos.model.NodeId;
import io.github.multipaxos.model.Versions;
import io.github.multipaxos.operations.text.MembershipWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows and changes the members of all groups of a host. */
final class HostMembers {

  private final HostView host;

  HostMembers(HostView host) {
    this.host = host;
  }

  /** Returns the members of the main group, or else of the first, and which groups have others. */
  HttpAnswer read(SortedMap<String, NodeRoutes> groups, boolean isJson) {
    if (groups.isEmpty()) {
      return isJson
          ? HttpAnswer.json(Map.of("members", List.of()))
          : HttpAnswer.text("no group has been started\n");
    }
    String shown = groups.containsKey(HostView.MAIN) ? HostView.MAIN : groups.firstKey();
    NodeDetails details = Objects.requireNonNull(groups.get(shown)).details();
    String hosts = hosts(details);
    List<String> others =
        groups.entrySet().stream()
            .filter(it -> !it.getKey().equals(shown))
            .filter(it -> !hosts(it.getValue().details()).equals(hosts))
            .map(Map.Entry::getKey)
            .toList();
    if (isJson) {
      Map<String, Object> json = StatusReport.membersJson(details);
      json.put("group", shown);
      json.put("differingGroups", others);
      return HttpAnswer.json(json);
    }
    String note =
        others.isEmpty()
            ? "all started groups have these hosts"
            : "they differ in the %s, which --group NAME shows".formatted(HostProbes.names(others));
    return HttpAnswer.text(
        MembersText.of(details) + "\nthese are the members of group " + shown + "; " + note + "\n");
  }

  private String hosts(NodeDetails details) {
    return details.members().members().entrySet().stream()
        .map(it -> Map.entry(host.hostOf(it.getKey()), MembersText.kind(it.getValue())))
        .sorted(Map.Entry.comparingByKey())
        .map(it -> it.getKey() + " (" + it.getValue() + ")")
        .collect(Collectors.joining(", "));
  }

  CompletableFuture<String> change(List<String> words, PerGroup<NodeRoutes> groups) {
    Consumer<MembershipEdit> edit = MembershipWords.parse(words);
    return new AddedMembers(
            MembershipWords.addedBy(words),
            () -> groups.all().values().stream().map(it -> it.details()).toList(),
            host::hostOf)
        .whenPresent(
            () -> apply(edit, words.stream().anyMatch("upgrade"::equalsIgnoreCase), groups));
  }

  private CompletableFuture<String> apply(
      Consumer<MembershipEdit> edit, boolean isUpgrade, PerGroup<NodeRoutes> groups) {
    // A new member is refused for a moment while it takes its id, which deserves no warning.
    Set<NodeId> refused =
        groups.all().values().stream()
            .flatMap(it -> refusedMembers(it.details()))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    return host.changeMembers(edit)
        .thenApply(done -> byText(groups.all(), it -> resultIn(it.details(), isUpgrade, refused)));
  }

  private String resultIn(NodeDetails group, boolean isUpgrade, Set<NodeId> refusedBefore) {
    return group.chosenSlot() == 0
        ? "not formed yet; it takes the hosts of the other groups"
        : "the hosts are "
            + hosts(group)
            + (isUpgrade ? versions(group) : "")
            + warnings(group, refusedBefore);
  }

  private static String versions(NodeDetails group) {
    Versions used = group.members().versions();
    return "; they use level " + used.level() + " and command version " + used.commands();
  }

  /** A change succeeds although a host that it does not add has lost its data. */
  private static String warnings(NodeDetails status, Set<NodeId> refusedBefore) {
    return refusedMembers(status)
        .filter(it -> refusedBefore.contains(it.getKey()))
        .flatMap(it -> it.getValue().describeProblem(it.getKey()).stream())
        .map(it -> "\nwarning: " + it)
        .collect(Collectors.joining());
  }

  private static Stream<Map.Entry<NodeId, PeerStatus>> refusedMembers(NodeDetails status) {
    Set<NodeId> joining = status.members().all(Kind.JOINING);
    return status.peers().entrySet().stream()
        .filter(it -> status.members().members().containsKey(it.getKey()))
        .filter(it -> it.getValue().isRefused() && !joining.contains(it.getKey()));
  }

  String preview(Consumer<MembershipEdit> edit) {
    String changes = byText(host.previewMembers(edit), MembersText::preview);
    return changes.isEmpty() ? "nothing was changed. All groups have this result" : changes;
  }

  /** Returns a line for each text, with the groups that have it. */
  private static <T> String byText(SortedMap<String, T> groups, Function<T, String> text) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    groups.forEach(
        (name, it) -> names.computeIfAbsent(text.apply(it), key -> new ArrayList<>()).add(name));
    return names.entrySet().stream()
        .map(it -> HostProbes.names(it.getValue()) + ": " + it.getKey())
        .collect(Collectors.joining("\n"));
  }
}
